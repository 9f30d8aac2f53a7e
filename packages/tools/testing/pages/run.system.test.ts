/** Runs the commands of all pages that do not need Docker. */
import { testPages } from './pages.suite.ts';
import { planPages } from './plan.ts';

testPages(await planPages({ withDocker: false }));
