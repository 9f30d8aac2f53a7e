/** Shows a run as a lane diagram in the page's language. With `onSelect`, a click or the arrow keys select an event. */
import type { Shape, Trace } from '@weekend/protocol';
import { drawLayout, type Layout, type LayoutOptions, lanesStyle, layOut } from '@weekend/trace-view/diagram';
import type { JSX } from 'preact';
import { useLayoutEffect, useMemo, useRef } from 'preact/hooks';
import { language } from '../../messages/words.ts';

document.head.append(Object.assign(document.createElement('style'), { textContent: lanesStyle }));

interface Selection {
  /** The text below the deciding event, such as what was expected. */
  verdict?: string | undefined;
  /** The index of the selected event in the trace. */
  selected?: number | undefined;
  onSelect?: ((event: number) => void) | undefined;
}

export function Lanes<S extends Shape>(props: { trace: Trace<S> } & LayoutOptions & Selection): JSX.Element {
  const { trace, deciding, keep, lanes, maxEvents } = props;
  const layout = useMemo(() => layOut(trace, props), [trace, deciding, `${keep}`, `${lanes}`, maxEvents]);
  return <DrawnLanes {...props} layout={layout} />;
}

export function DrawnLanes({ layout, verdict, selected, onSelect }: { layout: Layout } & Selection): JSX.Element {
  // The form separates these radio buttons from those of another diagram.
  const form = useRef<HTMLFormElement>(null);
  const html = drawLayout(layout, { language: language.value, verdict, isSelectable: onSelect !== undefined });
  useLayoutEffect(() => {
    for (const event of form.current?.querySelectorAll<HTMLElement>('[data-event]') ?? []) {
      const isSelected = event.classList.toggle('lanes-selected', event.dataset.event === `${selected}`);
      for (const radio of event.querySelectorAll('input')) radio.checked = isSelected;
    }
  }, [html, selected]);
  return (
    <form
      ref={form}
      onChange={({ target }) => onSelect?.(Number((target as HTMLInputElement).value))}
      onSubmit={(event) => event.preventDefault()}
      dangerouslySetInnerHTML={{ __html: html }}
    />
  );
}
