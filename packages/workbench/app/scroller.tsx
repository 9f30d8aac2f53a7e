/** A part of the page that scrolls. It can have the focus, so that the keyboard can scroll it. */
import type { ComponentChildren, Ref } from 'preact';

interface Scrolled {
  class: string;
  /** The name for screen readers. */
  label: string;
  place?: Ref<HTMLElement>;
  children?: ComponentChildren;
  /** An SVG drawing that this program created. It is inserted as HTML, so all texts in it must be escaped. */
  drawing?: string;
}

export const Scroller = ({ class: name, label, place, children, drawing }: Scrolled) => (
  <section
    ref={place ?? null}
    class={name}
    aria-label={label}
    // biome-ignore lint/a11y/noNoninteractiveTabindex: WCAG 2.1.1 requires that the keyboard can scroll this element.
    tabIndex={0}
    {...(drawing !== undefined && { dangerouslySetInnerHTML: { __html: drawing } })}
  >
    {children}
  </section>
);
