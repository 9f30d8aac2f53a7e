/** Describes the suite's objects and errors for a sandbox. */

import { findContract } from '@weekend/runner/isolation/restrictions/shared-objects';
import { memberNames } from '../wire/remote-proxy.ts';
import type { DescribedObject } from '../wire/remote-references.ts';
import type { ThrownError } from '../wire/wire-messages.ts';

export function shareWithSandbox(object: object): DescribedObject {
  const { name } = memberNames(object);
  const contract = findContract(object);
  if (!contract) throw new Error(`Cannot pass ${name || 'an object'} to a sandbox: its members are not declared`);
  return { name, ...contract };
}

export function serializeError(error: Error): ThrownError {
  const { name, message } = error;
  const { code } = error as NodeJS.ErrnoException;
  return { name, message, frames: [], ...(typeof code === 'string' && { code }) };
}
