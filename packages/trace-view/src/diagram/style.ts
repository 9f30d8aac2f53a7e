/** Hides an element from the eye, but not from screen readers or the keyboard. */
const hidden =
  'float: left; width: 1px; height: 1px; min-height: 0; margin: -1px; overflow: hidden; clip-path: inset(50%); white-space: nowrap;';

/** The CSS of the diagram. Its colours follow the page's `color-scheme`. A page can set `--lanes-size`. */
export const lanesStyle: string = `
.lanes {
  --paper: light-dark(#fff, #161b25);
  --ink: light-dark(#1c2536, #e8ecf4);
  --dim: light-dark(#566178, #a3aec2);
  --lane: light-dark(#dde2eb, #303a4c);
  --blue: light-dark(#006aa6, #56b4e9);
  --red: light-dark(#b8123a, #ff8a9d);
  background: var(--paper); color: var(--ink); font-size: var(--lanes-size, 13px); line-height: 1.3;
  container-type: inline-size; text-align: center; overflow-wrap: anywhere;
}
.lanes * { box-sizing: border-box; }
.lanes-heads { display: flex; position: sticky; top: 0; z-index: 1; background: var(--paper); }
.lanes-heads > span {
  display: grid; flex: 1 1 0; align-content: center; margin: 0 2px; padding: .45em 1px;
  border-radius: .7em; background: light-dark(#f0f3f8, #232b39);
}
.lanes-heads b { font-size: 1.08em; }
.lanes small { font-size: .88em; }
.lanes-events {
  padding: .4em 0 .8em;
  background: linear-gradient(90deg, #0000 calc(50% - 1.5px), var(--lane) 0 calc(50% + 1.5px), #0000 0) 0 0 / calc(100% / var(--lanes));
}
.lanes-event { display: flow-root; margin: .15em 0; border-radius: .5em; }
.lanes .lanes-event > input, .lanes-spoken { ${hidden} }
/* In a narrow diagram, a note can cover several lanes. Then it names its node. */
@container (min-width: 32em) { .lanes-owner { ${hidden} } }
label.lanes-event { cursor: pointer; }
label.lanes-event:hover:not(.lanes-deciding) { background: #8490a61a; }
.lanes-deciding { --dim: var(--red); --paper: light-dark(#fdf0f2, #2e1c27); background: light-dark(#f0305a12, #ff30601a); }
.lanes-event:has(:checked) { box-shadow: inset 0 0 0 1.5px var(--dim); }
.lanes-event:has(:focus-visible) { box-shadow: inset 0 0 0 3px var(--blue); }

/* Both margins shrink by the same amount, so a label is centred at --x until it reaches an edge. */
.lanes-row { display: flex; margin: .25em 0; }
.lanes-row::before, .lanes-row::after { content: ""; min-width: 3px; }
.lanes-row::before { flex: 0 calc(1 / var(--x)) calc(100% * var(--x)); }
.lanes-row::after { flex: 0 calc(1 / (1 - var(--x))) calc(100% - 100% * var(--x)); }
.lanes-row > span { flex: none; max-width: calc(100% - 6px); }

.lanes-label { padding: 0 .35em; border-radius: .3em; background: var(--paper); }
.lanes-label small { display: block; color: var(--dim); }
.lanes-label em { padding: 0 .45em; border-radius: 1em; font-style: normal; font-weight: 600; white-space: nowrap; }
.lanes-arrows { display: grid; margin: -.1em 0 .5em; color: var(--dim); }
.lanes-arrows i { display: flex; grid-area: 1 / 1; align-items: center; justify-content: space-between; height: 0; margin-top: 2px; border-top: 1.5px solid; }
.lanes-arrows .lanes-left { flex-direction: row-reverse; }
.lanes-arrows i::before { content: ""; width: 7px; height: 7px; margin: -1px -3.5px 0; border-radius: 50%; background: currentcolor; }
.lanes-arrows i::after { content: ""; width: 9px; height: 9px; margin-top: -1px; background: currentcolor; clip-path: polygon(0 0, 100% 50%, 0 100%); }
.lanes-arrows .lanes-left::after { clip-path: polygon(100% 0, 0 50%, 100% 100%); }
.lanes-lost i, .lanes-open i { border-top-style: dashed; }
.lanes-arrows.lanes-lost i::after { content: "✕"; width: auto; height: auto; margin-inline: .2em; background: var(--paper); clip-path: none; font-style: normal; font-weight: 700; }

.lanes-note { padding: .2em .7em; border-radius: .9em; background: light-dark(#e9eefc, #24324f); }
.lanes-leader { background: var(--term, var(--blue)); color: var(--paper); }
.lanes-leader::before { content: "♛ " / ""; }
.lanes-data { background: light-dark(#e3f5ef, #16382f); }
.lanes-fault, .lanes-label em { background: light-dark(#ffe2b8, #553a12); }
.lanes-quiet { padding-block: 0; font-size: .92em; background: var(--paper); color: var(--dim); }
.lanes-caption { background: var(--ink); color: var(--paper); }
.lanes-verdict { background: var(--red); color: var(--paper); font-weight: 600; }

.lanes-log { display: flex; flex-wrap: wrap; gap: 3px; align-items: center; justify-content: center; }
.lanes-box, .lanes-gap { padding: .1em .4em; border-radius: .35em; background: var(--paper); line-height: 1.15; }
.lanes-gap { color: var(--dim); font-size: .88em; }
.lanes-box { border: 1.5px solid var(--term); color: var(--term); }
.lanes-box b { display: block; font-weight: 600; }
.lanes-committed { background: var(--term); color: var(--paper); }
.lanes-committed b::after { content: " ✓"; }
.lanes-deleted { border-color: var(--red); color: var(--red); border-style: dashed; text-decoration: line-through; }
.lanes .lanes-legend { margin: .3em 0 0; color: var(--dim); font-size: .92em; }
`;
