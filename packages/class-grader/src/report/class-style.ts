/** The styles that only the page of the whole class needs. */
export const classStyle = `
:root { --accent: light-dark(#3b6fd4, #7aa7ff); --quiet: light-dark(#59616e, #a8b0bd); }
body { max-width: 82rem; margin-top: 1.2rem; padding: 0 clamp(1rem, 3vw, 2.5rem); } p { max-width: 72rem; }
h2 { font-size: 1.25rem; scroll-margin-top: 1rem; margin-top: 1.7rem; } p, li { overflow-wrap: anywhere; }
a { text-decoration-color: #888a; text-underline-offset: .2em; } a:hover { color: var(--accent); }
header { display: flex; flex-wrap: wrap; align-items: baseline; gap: .2rem 1.2rem; }
header h1 { margin: 0; font-size: 1.7rem; overflow-wrap: anywhere; } header p { margin: 0 auto 0 0; color: var(--quiet); }
.overview { display: grid; grid-template-columns: repeat(auto-fit, minmax(min(26rem, 100%), 1fr)); gap: .75rem; margin: 1rem 0; }
.overview figure, .overview a { border: 1px solid #8884; border-radius: .7rem; margin: 0; padding: .7rem 1.1rem; background: #8888880d; }
.overview figure { display: grid; align-content: space-between; } .overview small, figcaption span { color: var(--quiet); }
figcaption { display: flex; flex-wrap: wrap; justify-content: space-between; gap: 0 1rem; }
figure ol { display: grid; grid-template-columns: repeat(11, minmax(0, 1fr)); margin: .5rem 0 0; padding: 0; }
figure li { display: flex; flex-direction: column-reverse; text-align: center; font-size: min(.95rem, 3vw); white-space: nowrap; }
figure i { height: calc(2px + var(--share) * 11rem); margin: 0 9%; background: var(--accent); border-radius: .25rem .25rem 0 0; print-color-adjust: exact; }
figure li:last-child i { background: var(--good); } figure small { border-top: 1px solid var(--line); padding-top: .2rem; }
.overview nav { display: grid; gap: .75rem; } .overview u { font-weight: 600; text-decoration: none; } .overview u::after { content: ' →'; }
.overview a { display: grid; grid-template-columns: 4.2rem minmax(0, 1fr); gap: 1rem; align-items: center; text-decoration: none; }
.overview strong { font-size: 2.2rem; line-height: 1; text-align: center; } .overview a:hover { border-color: currentColor; }
.overview a small { display: -webkit-box; -webkit-box-orient: vertical; -webkit-line-clamp: 3; overflow: hidden; }
.overview .urgent { color: var(--bad); border-color: var(--bad); background: #e5484d14; }
.warning { border-left: 4px solid #e2a336; background: #e2a33620; margin: .4rem 0; padding: .4rem .8rem; max-width: none; max-height: 4.5em; overflow-y: auto; font-size: .875rem; }
table { font-size: .875rem; } th, td { border-color: #8883; } tbody tr:hover { background: #8881; } th, td small { color: var(--quiet); }
.wide table { width: 100%; margin: .3rem 0; } .actions td { min-width: 9rem; } .actions .bad { white-space: nowrap; } .actions td:last-child { min-width: 18rem; }
.calm { --bad: currentColor; } .calm details { border-bottom: 1px solid #8883; } .calm summary { margin: .45rem 0; font-size: .875rem; }
@media (max-width: 48rem) { .actions tr { display: block; padding: .4rem 0; } .actions td { display: inline; border: 0; padding: 0 .6rem 0 0; } .actions td:last-child { display: block; } }
/* A header sticks only to the box that scrolls: the page, or on a narrow screen the table's own box. */
@media screen and (max-width: 60rem) { .wide { overflow: auto; max-height: 90vh; } }
thead { position: sticky; top: 0; z-index: 2; background: Canvas; box-shadow: 0 1px var(--line); }
a[href^='#section'] { display: inline-block; }
.students tbody { scroll-margin-top: 6rem; } .students th, .students td { padding: .3rem .35rem; }
.students tr > :first-child { position: sticky; left: 0; z-index: 1; background: Canvas; min-width: 7rem; max-width: 14rem; overflow-wrap: anywhere; }
.students td.n, .students td b { white-space: nowrap; } .students tr > .n:not(:has(+ .n)) { padding-right: 1rem; }
.students td[title] a { display: block; text-decoration: none; } .students a b { text-decoration: underline #888a; }
.students small { display: block; min-width: 4rem; font-size: .7rem; line-height: 1.3; font-weight: normal; }
`;
