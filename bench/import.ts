/**
 * `npm run bench -- import`: imports a county's workbooks through the API of a real server on an empty database. Prints Markdown, and
 * exits with 1 when a target is missed. Memory is the server's peak resident size, which only Linux reports.
 *   --scale <n>   of the first run; 1 is 820 organisations, 14,000 members and 1,400 posts. The second run has ten times as many.
 *   --only <parts>  of county,update,tenfold,limits
 */
import { existsSync, readFileSync } from 'node:fs'
import { parseArgs } from 'node:util'
import { zipSync } from 'fflate'
import * as imports from '#contract/administration/imports'
import { limits } from '#modules/administration/imports'
import { buildUploadRequest, importWorkbook, secondsSince, send, updateRoster } from './api.ts'
import { organisationsWorkbook, postsWorkbook, rosterWorkbook, type Sizes, sizesAt } from './importWorkbooks.ts'
import { withInstallation } from './installation.ts'
import type { RunningServer } from './server.ts'
import { describeMachine, formatNumber, formatTable } from './table.ts'

const targets = { countySeconds: 60, updateSeconds: 60, tenfoldRatio: 12, megabytes: 600, refusalSeconds: 2 }

function peakMegabytes({ process: { pid } }: RunningServer): number {
  const file = `/proc/${pid}/status`
  return existsSync(file) ? Number(/VmHWM:\s+(\d+)/.exec(readFileSync(file, 'utf8'))?.[1]) / 1024 : 0
}

async function measureImport(sizes: Sizes, withUpdate = false) {
  const files = [
    ['organisations', await organisationsWorkbook(sizes), sizes.organisations],
    ['roster', await rosterWorkbook(sizes), sizes.members],
    ['posts', await postsWorkbook(sizes), sizes.posts],
  ] as const
  return withInstallation(async (installation) => {
    const parts: string[] = []
    let seconds = 0
    for (const [kind, file, rows] of files) {
      const took = await importWorkbook(installation, kind, file, rows)
      parts.push(`${formatNumber(rows)} in ${took.toFixed(1)} s`)
      seconds += took
    }
    const megabytes = peakMegabytes(installation.server)
    const update = withUpdate ? await updateRoster(installation, await rosterWorkbook(sizes, true)) : undefined
    return { parts, seconds, megabytes, update: update && { ...update, megabytes: peakMegabytes(installation.server) } }
  })
}

function checkTarget(target: string, isMet: boolean): string {
  if (!isMet) process.exitCode = 1
  return `${target}: ${isMet ? 'met' : 'MISSED'}`
}

async function measureRejections(): Promise<string[][]> {
  const files = [
    [`more than ${limits.fileBytes / 2 ** 20} MB`, Buffer.alloc(limits.fileBytes + 1, 'a')],
    [`more than ${formatNumber(limits.rows)} rows`, await rosterWorkbook({ ...sizesAt(10), members: limits.rows })],
    [
      `more than ${limits.unpackedBytes / 2 ** 20} MB unpacked`,
      Buffer.from(zipSync({ 'xl/sharedStrings.xml': Buffer.alloc(limits.unpackedBytes + 1, ' ') }, { level: 1 })),
    ],
  ] as const
  return withInstallation(async (installation) => {
    const rows: string[][] = []
    for (const [name, file] of files) {
      const start = performance.now()
      const response = await send(
        installation.server,
        installation.importer,
        imports.uploadImport,
        buildUploadRequest(installation, 'roster', file),
      )
      const { detail } = (await response.json()) as { detail?: string }
      const seconds = secondsSince(start)
      const isMet = [400, 413].includes(response.status) && seconds < targets.refusalSeconds
      rows.push([
        name,
        `${response.status} ${detail ?? ''}`,
        `${seconds.toFixed(2)} s`,
        checkTarget(`under ${targets.refusalSeconds} s`, isMet),
      ])
    }
    return rows
  })
}

const { values: options } = parseArgs({
  options: { scale: { type: 'string', default: '1' }, only: { type: 'string', default: 'county,update,tenfold,limits' } },
})
const scale = Number(options.scale)
const chosen = options.only.split(',')
if (!(scale >= 0.05 && scale <= 1)) throw new Error('--scale must be between 0.05 and 1')
if (chosen.some((part) => !['county', 'update', 'tenfold', 'limits'].includes(part)))
  throw new Error('--only takes county, update, tenfold and limits')

if (chosen.some((part) => part !== 'limits')) {
  const rowOf = ({ parts, seconds, megabytes }: Awaited<ReturnType<typeof measureImport>>, target: string) => [
    ...parts,
    `${seconds.toFixed(1)} s`,
    `${formatNumber(megabytes)} MB`,
    target,
  ]
  const county = await measureImport(sizesAt(scale), chosen.includes('update'))
  const rows = [rowOf(county, checkTarget(`under ${targets.countySeconds} s`, county.seconds < targets.countySeconds))]
  if (chosen.includes('tenfold')) {
    const tenfold = await measureImport(sizesAt(10 * scale))
    const ratio = tenfold.seconds / county.seconds
    const time = checkTarget(`${ratio.toFixed(1)} × as long, at most ${targets.tenfoldRatio}`, ratio <= targets.tenfoldRatio)
    rows.push(rowOf(tenfold, `${time}; ${checkTarget(`under ${targets.megabytes} MB`, tenfold.megabytes < targets.megabytes)}`))
  }
  console.log(`${formatTable(['organisations', 'members', 'posts, approved', 'in all', 'peak memory', 'target'], rows)}\n`)
  if (county.update !== undefined) {
    const { changes, seconds, megabytes } = county.update
    const target = checkTarget(`under ${targets.updateSeconds} s`, seconds < targets.updateSeconds)
    const row = [
      formatNumber(sizesAt(scale).members),
      formatNumber(changes),
      `${seconds.toFixed(1)} s`,
      `${formatNumber(megabytes)} MB`,
      target,
    ]
    console.log(`${formatTable(['monthly update: members', 'changes', 'time', 'peak memory', 'target'], [row])}\n`)
  }
}
if (chosen.includes('limits')) console.log(`${formatTable(['file', 'answer', 'time', 'target'], await measureRejections())}\n`)
console.log(describeMachine())
