/** Exports a run as data, as a picture, or as a page that works without a server. */

import { escapeHtml } from '@weekend/protocol/escape-html';
import { drawLayout, lanesStyle } from '@weekend/trace-view/diagram';
import { language, words } from '../../messages/words.ts';
import { linkTo } from '../../router.ts';
import { toCanvas } from '../frame/to-canvas.ts';
import { download } from '../parts/download.ts';
import { request, scene } from './model.ts';

export async function saveJson(): Promise<void> {
  const answer = await request({ kind: 'export' });
  if (answer?.kind === 'exported') download('run.json', new Blob([answer.json], { type: 'application/json' }));
}

export async function savePng(): Promise<void> {
  const picture = await pictureOf();
  const blob = picture && (await new Promise<Blob | null>((resolve) => picture.toBlob(resolve, 'image/png')));
  if (blob) download('run.png', blob);
}

/** Writes one file with the picture, the diagram, the events and the link to the run. */
export async function saveHtml(): Promise<void> {
  const [drawing, exported] = await Promise.all([request({ kind: 'draw' }), request({ kind: 'export' })]);
  if (drawing?.kind !== 'drawing' || exported?.kind !== 'exported') return;
  const picture = (await pictureOf())?.toDataURL('image/png') ?? '';
  const address = linkTo('playground', scene.peek()?.query);
  const w = words.peek().beside;
  const html = `<!doctype html>
<html lang="${language.peek()}"><meta charset="utf-8"><meta name="viewport" content="width=device-width"><title>${w.aRun}</title>
<style>body{font:16px/1.5 system-ui,sans-serif;max-width:60rem;margin:2rem auto;padding:0 1rem}img{max-width:36rem;width:100%}pre{overflow:auto;background:#8881;padding:1rem}${lanesStyle}</style>
<h1>${w.aRun}</h1>
<p>${w.opensAgain} <code>${escapeHtml(address)}</code></p>
<img alt="${w.asRing}" src="${picture}">
${drawLayout(drawing.layout, { language: language.peek() })}
<details><summary>${w.asJson}</summary><pre id="run">${escapeHtml(exported.json)}</pre></details>
</html>
`;
  download('run.html', new Blob([html], { type: 'text/html' }));
}

async function pictureOf(): Promise<HTMLCanvasElement | undefined> {
  const ring = document.querySelector<SVGSVGElement>('.live-ring svg');
  return ring ? toCanvas(ring) : undefined;
}
