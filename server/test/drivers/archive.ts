/** Moves a county's data into a higher installation, as the two archive commands do. */
import { randomUUID } from 'node:crypto'
import { join } from 'node:path'
import type { Node } from '#platform'
import type { TestApp } from '#test-app'
import { exportArchive } from '../../archive/exportArchive.ts'
import { importArchive } from '../../archive/importArchive.ts'
import { formatReport } from '../../archive/terminal.ts'

/** @returns the archive's folder, which is deleted with the app */
export async function exportToFolder(source: TestApp, organisation?: string): Promise<string> {
  const folder = join(source.dataDir, randomUUID())
  await exportArchive(source, folder, { organisation })
  return folder
}

/** Imports below the top organisation. Records keep their ids, unless they are merged. @returns the root in `target` @throws Error with the conflicts */
export async function importFromFolder(target: TestApp, folder: string): Promise<Node> {
  const report = await importArchive(target, folder, { apply: true })
  const { state, organisationId = '' } = report
  const root = state === 'IMPORTED' ? await target.inside((ctx) => target.app.services.hierarchy.find(ctx, organisationId)) : undefined
  if (root === undefined) throw new Error(formatReport(report))
  await target.catchUp()
  return root
}
