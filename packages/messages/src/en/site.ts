/** The texts of `weekend site` in English. */
export const siteWords = {
  'help-site': 'Writes the course as a static site with an editor and a grader',
  'arg-site-folder': 'A new or empty folder, or the folder of an earlier site',
  'site-written': 'The site is in {folder}. Copy it to any file host. Browsers cannot open it without a web server.',
  'site-not-written': 'Cannot write the site to {folder}: {why}.',
  'site-not-empty': 'the folder contains other files. Choose a new or empty folder',
  'site-unlisted-data':
    '{data} is from an earlier site, but service-worker.js does not list its files. Delete {data}, or choose a new folder',
  'site-needs-repository':
    'Cannot write the site from a starter or a kit. Run this command in the Raft Weekend repository.',
  'stubs-outdated':
    'Cannot hand out the course: the check of the stubs failed. Run `npm run stubs`, and then repeat this command.\n{details}',
} as const;
