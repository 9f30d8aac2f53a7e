// This file is generated. Do not edit it.
// Vitest reads it only if you start Vitest in this folder.
export { default } from '../../packages/workshop/vitest/exercise.config.ts';
