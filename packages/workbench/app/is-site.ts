/** Whether the pages run as the static site, which has no terminal and no real cluster. */
export const isSite: boolean = 'site' in document.documentElement.dataset;
