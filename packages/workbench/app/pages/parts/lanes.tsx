/** Shows a run as a lane diagram in the page's language. With `onSelect`, a click or the arrow keys select an event. */
import type { Shape, Trace } from '@weekend/protocol';
import {
  type DrawOptions,
  drawLayout,
  type Layout,
  type LayoutOptions,
  lanesStyle,
  layOut,
} from '@weekend/trace-view/diagram';
import type { JSX } from 'preact';
import { useLayoutEffect, useMemo, useRef } from 'preact/hooks';
import { language } from '../../messages/words.ts';

document.head.append(Object.assign(document.createElement('style'), { textContent: lanesStyle }));

interface Selection extends Pick<DrawOptions, 'verdict' | 'captions'> {
  /** The index of the selected event in the trace. */
  selected?: number | undefined;
  onSelect?: ((event: number) => void) | undefined;
}

export function Lanes<S extends Shape>(props: { trace: Trace<S> } & LayoutOptions & Selection): JSX.Element {
  const { trace, deciding, keep = [], lanes, maxEvents, selected } = props;
  const usual = useMemo(() => layOut(trace, props), [trace, deciding, `${keep}`, `${lanes}`, maxEvents]);
  // The diagram of a long run leaves out events, but not the selected one.
  const isLeftOut = selected !== undefined && !usual.events.some(({ index }) => index === selected);
  const layout = isLeftOut ? layOut(trace, { ...props, keep: [...keep, selected] }) : usual;
  return <DrawnLanes {...props} layout={layout} />;
}

export function DrawnLanes(props: { layout: Layout } & Selection): JSX.Element {
  const { layout, selected, onSelect } = props;
  // The form separates these radio buttons from those of another diagram.
  const form = useRef<HTMLFormElement>(null);
  const html = drawLayout(layout, { ...props, language: language.value, isSelectable: onSelect !== undefined });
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
