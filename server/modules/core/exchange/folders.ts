/**
 * Transport through a data diode. Writes approved packages to EXCHANGE_OUT. Imports the files in EXCHANGE_IN and moves them to its
 * subfolder `seen`.
 */
import { lstat, mkdir, readdir, readFile, rename, writeFile } from 'node:fs/promises'
import { join } from 'node:path'
import { mostBytes } from '#contract/core/exchange'
import { DomainError, type Job, type Services, sql, type RunInTransaction, forEachItem } from '#platform'
import { importPackageFile } from './inbound.ts'
import { parseEnvelope } from './envelope.ts'
import { writePackage, writeReceipt, type PackageFile } from './outbound.ts'
import { saveLink, lockLink } from './pairing.ts'
import { isPaired } from './streams.ts'

/** An incomplete file may still be arriving, so it is skipped until it has been unchanged for this long. */
const settleMilliseconds = 60_000
const auditFields = { county: '000000', subjectId: null, rows: 1 }

async function importFromFolder(within: RunInTransaction, services: Services, folder: string): Promise<void> {
  await mkdir(join(folder, 'seen'), { recursive: true })
  for (const name of (await readdir(folder)).toSorted()) {
    const path = join(folder, name)
    const stat = await lstat(path).catch(() => undefined)
    if (name.startsWith('.') || stat?.isFile() !== true) continue
    // Treat an unreadable file as an invalid one, so that it is logged and blocks no others.
    const file = stat.size > mostBytes ? Buffer.alloc(0) : await readFile(path).catch(() => Buffer.alloc(0))
    if (typeof parseEnvelope(file) === 'string' && Date.now() - stat.mtimeMs < settleMilliseconds) continue
    // A file that fails is retried in a minute.
    await forEachItem(within, [{ id: name }], async () => {
      await within(async (ctx) => {
        await importPackageFile(ctx, services, file)
        ctx.audit({ operation: 'exchange.file.imported', ...auditFields })
      })
      await rename(path, join(folder, 'seen', name))
    })
  }
}

/** Writes a temporary file and renames it, so that readers never see a partial file. */
async function writeAtomically(folder: string, { name, bytes }: PackageFile): Promise<void> {
  await writeFile(join(folder, `.${name}`), bytes, { flush: true })
  await rename(join(folder, `.${name}`), join(folder, name))
}

async function exportToFolder(within: RunInTransaction, services: Services, folder: string): Promise<void> {
  await mkdir(folder, { recursive: true })
  const due = await within((ctx) =>
    ctx.query(sql<{ id: string }>`select id from exchange.package where approved_by_name is not null and not has_left order by number`),
  )
  await forEachItem(within, due, ({ id }) =>
    within(async (ctx) => {
      await writeAtomically(folder, await writePackage(ctx, services, id))
      ctx.audit({ operation: 'exchange.getPackageFile', ...auditFields, subjectId: id })
    }).catch((error: unknown) => {
      // The package stays on 今天, and downloading it shows the error.
      if (!(error instanceof DomainError)) throw error
    }),
  )
  await within(async (ctx) => {
    if (!(await lockLink(ctx)).owesReceipt) return
    await writeAtomically(folder, await writeReceipt(ctx, services))
    await saveLink(ctx, { owesReceipt: false })
  })
}

export function watchFoldersJob(services: Services): Job {
  const { inward, outward } = services.exchangeFolders
  return {
    name: 'exchange.watchFolders',
    ...((inward ?? outward) === undefined ? {} : { cron: '* * * * *' }),
    slow: true,
    async steps(within) {
      if (!(await within(isPaired))) return
      if (inward !== undefined) await importFromFolder(within, services, inward)
      if (outward !== undefined) await exportToFolder(within, services, outward)
    },
  }
}
