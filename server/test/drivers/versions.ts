/** The check that every operation with a version passes. */
import { expect } from 'vitest'

interface VersionedWrite {
  /** Reads the current version, as a page does. */
  readVersion: () => Promise<number | undefined>
  /** Saves the first or the second of two different values, neither of which is stored at the start. */
  save: (which: 0 | 1, version: number | undefined) => Promise<{ status: number; body: unknown }>
}

/** Two users read the same version. The second save is refused until it has the new version, and a save without one succeeds as before. */
export async function expectNoLostUpdate({ readVersion, save }: VersionedWrite): Promise<void> {
  const version = await readVersion()
  expect(version).toBeTypeOf('number')
  expect(await save(0, version)).toMatchObject({ status: 200 })
  const stored = await readVersion()
  expect(await save(1, version)).toMatchObject({ status: 409, body: { code: 'STALE_VERSION' } })
  expect(await readVersion(), 'after the refusal').toBe(stored)
  expect(await save(1, stored)).toMatchObject({ status: 200 })
  expect(await save(0, undefined), 'as a released program sends it').toMatchObject({ status: 200 })
}
