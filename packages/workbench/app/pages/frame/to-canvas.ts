/** Copies the ring to a canvas, from which it can be saved as a picture. */

/** An SVG that is loaded as an image cannot use the page's styles, so it needs its own copy of these properties. */
const properties =
  'fill stroke stroke-width stroke-dasharray stroke-linecap stroke-linejoin paint-order opacity font-family font-size font-weight letter-spacing text-anchor text-decoration';

/** The number of pixels per unit of the SVG. */
const scale = 3;

export async function toCanvas(svg: SVGSVGElement): Promise<HTMLCanvasElement> {
  const copy = svg.cloneNode(true) as SVGSVGElement;
  const copies = copy.querySelectorAll<SVGElement>('*');
  for (const [i, element] of svg.querySelectorAll('*').entries()) {
    const style = getComputedStyle(element);
    for (const name of properties.split(' ')) copies[i]?.style.setProperty(name, style.getPropertyValue(name));
  }
  copy.style.colorScheme = getComputedStyle(svg).colorScheme;
  copy.style.background = getComputedStyle(svg).getPropertyValue('--surface');
  const canvas = document.createElement('canvas');
  for (const side of ['width', 'height'] as const) {
    canvas[side] = svg.viewBox.baseVal[side] * scale;
    copy.setAttribute(side, `${canvas[side]}`);
  }
  const image = new Image();
  image.src = `data:image/svg+xml,${encodeURIComponent(new XMLSerializer().serializeToString(copy))}`;
  await image.decode();
  canvas.getContext('2d')?.drawImage(image, 0, 0);
  return canvas;
}
