/** The way through a diode: what is approved is put into EXCHANGE_OUT, and what lies in EXCHANGE_IN is imported and moved to `seen` below it. */
import { lstat, mkdir, readdir, readFile, rename, writeFile } from 'node:fs/promises'
import { join } from 'node:path'
import { mostBytes } from '#contract/core/exchange'
import { DomainError, type Job, type Services, sql, type RunInTransaction } from '#platform'
import { take } from './inbound.ts'
import { look } from './envelope.ts'
import { writePackage, writeReceipt, type Written } from './outbound.ts'
import { keepLink, lockLink } from './pairing.ts'
import { isPaired } from './streams.ts'

/** A file that is not whole may still be being written, until it has not changed for so long. */
const restMilliseconds = 60_000
const audited = { county: '000000', subjectId: null, rows: 1 }

async function readFolder(within: RunInTransaction, services: Services, folder: string): Promise<void> {
  await mkdir(join(folder, 'seen'), { recursive: true })
  for (const name of (await readdir(folder)).toSorted()) {
    const path = join(folder, name)
    const stat = await lstat(path).catch(() => undefined)
    if (name.startsWith('.') || stat?.isFile() !== true) continue
    // One that cannot be read is named like any junk, and keeps no other waiting.
    const file = stat.size > mostBytes ? Buffer.alloc(0) : await readFile(path).catch(() => Buffer.alloc(0))
    if (typeof look(file) === 'string' && Date.now() - stat.mtimeMs < restMilliseconds) continue
    try {
      await within(async (ctx) => {
        await take(ctx, services, file)
        ctx.audit({ operation: 'exchange.file.imported', ...audited })
      })
      await rename(path, join(folder, 'seen', name))
    } catch (error) {
      // It is tried again in a minute; the others, and what is to leave, do not wait for it.
      services.log.error({ error }, 'a file of EXCHANGE_IN could not be imported')
    }
  }
}

/** Beside, and then into place: nobody reads half of it. */
async function lay(folder: string, { name, bytes }: Written): Promise<void> {
  await writeFile(join(folder, `.${name}`), bytes, { flush: true })
  await rename(join(folder, `.${name}`), join(folder, name))
}

async function fillFolder(within: RunInTransaction, services: Services, folder: string): Promise<void> {
  await mkdir(folder, { recursive: true })
  const due = await within((ctx) =>
    ctx.query(sql<{ id: string }>`select id from exchange.package where approved_by_name is not null and not has_left order by number`),
  )
  for (const { id } of due) {
    await within(async (ctx) => {
      await lay(folder, await writePackage(ctx, services, id))
      ctx.audit({ operation: 'exchange.getPackageFile', ...audited, subjectId: id })
    }).catch((error: unknown) => {
      // It stays on 今天, and its download says why.
      if (!(error instanceof DomainError)) throw error
    })
  }
  await within(async (ctx) => {
    if (!(await lockLink(ctx)).owesReceipt) return
    await lay(folder, await writeReceipt(ctx, services))
    await keepLink(ctx, { owesReceipt: false })
  })
}

export function watchFolders(services: Services): Job {
  const { inward, outward } = services.exchangeFolders
  return {
    name: 'exchange.watchFolders',
    ...((inward ?? outward) === undefined ? {} : { cron: '* * * * *' }),
    slow: true,
    async steps(within) {
      if (!(await within(isPaired))) return
      if (inward !== undefined) await readFolder(within, services, inward)
      if (outward !== undefined) await fillFolder(within, services, outward)
    },
  }
}
