// Links the workshop's packages into node_modules. A kit has no links itself, because USB sticks and archives lose them.
const { repairLinks } = await import(new URL('../packages/cli/bootstrap/links.js', import.meta.url));

repairLinks();
