/** A line of the report, the SVG of a chart, or the reason why the experiment has stopped. */
export type Output = string | { kind: 'chart'; svg: string } | { kind: 'failed'; reason: string };
