/** The settings of each container that runs other people's code. */

/** Returns a part of Docker's `HostConfig`: no capabilities, no writes to the image's files, and limits. */
export const confineTo = (memoryBytes: number, processes: number) => ({
  IpcMode: 'none',
  ReadonlyRootfs: true,
  CapDrop: ['ALL'],
  SecurityOpt: ['no-new-privileges'],
  Memory: memoryBytes,
  MemorySwap: memoryBytes,
  PidsLimit: processes,
  // Two processors. Docker would refuse the same limit as `NanoCpus` on a host with one processor.
  CpuPeriod: 100_000,
  CpuQuota: 200_000,
});
