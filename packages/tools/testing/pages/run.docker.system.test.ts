/** Runs the commands of all pages that need Docker. */
import { testPages } from './pages.suite.ts';
import { planPages } from './plan.ts';

testPages(await planPages({ withDocker: true }));
