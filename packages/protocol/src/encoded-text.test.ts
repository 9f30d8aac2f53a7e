import { expect, test } from 'vitest';
import { encodeText, renderText } from './encoded-text.ts';

const templates = { at: '{ms} ms: {event}', sent: 'sent {value}' };

test('every combination of special characters stays unchanged as the value of a nested text', () => {
  const parts = ['', '⟦', '⟧', '"', '\\', '\\u27e6', '{ms}', '$&', '\n', 'null', '["toString",{}]', '["at"]'];
  for (const value of parts.flatMap((a) => parts.flatMap((b) => parts.map((c) => a + b + c)))) {
    const text = encodeText('at', { ms: 5, event: encodeText('sent', { value }) });
    expect(renderText(`> ${text}`, templates)).toBe(`> 5 ms: sent ${value}`);
  }
});
