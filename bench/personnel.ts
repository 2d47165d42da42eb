/**
 * `npm run bench -- personnel`: imports a zip of `.lrmx` forms into an empty intranet, copies the files until one office has many, and
 * times searches. The server and its worker run in this process. Prints Markdown.
 *   --forms <n>  default 1000
 *   --files <n>  default 50000
 */
import { randomBytes, randomUUID } from 'node:crypto'
import { setTimeout as pause } from 'node:timers/promises'
import { parseArgs } from 'node:util'
import { zipSync } from 'fflate'
import sharp from 'sharp'
import * as imports from '#contract/administration/imports'
import { uploadForms } from '#contract/intranet/dossier'
import { searchCadres } from '#contract/intranet/roster'
import { type App, keyFileOf, migrate, migrationFolders, type Node, readConfig, readKeys, sql, transact } from '#platform'
import { type Person, signInAs } from '../server/test/harness/person.ts'
import { modules } from '../server/intranet.ts'
import { openYigongli } from '../server/open.ts'
import { runStatement } from '../server/test/harness/database.ts'
import { runJobToEnd } from '../server/test/harness/passTime.ts'
import { editorFile } from '../server/test/fixtures/personnel.ts'
import { createTestTree, smallTree } from '../server/test/harness/tree.ts'
import { secondsSince } from './api.ts'
import { createBenchEnvironment } from './environment.ts'
import { describeMachine, formatNumber, formatTable } from './table.ts'

const { values } = parseArgs({ options: { forms: { type: 'string', default: '1000' }, files: { type: 'string', default: '50000' } } })
const [formCount, fileCount] = [Number(values.forms), Number(values.files)]
const schools = ['云南大学', '云南师范大学', '昆明理工大学', '红河学院', '云南农业大学', '西南林业大学', '云南民族大学']
const searches = [
  {},
  { q: '云南大学' },
  { q: 'wang' },
  { ageMax: 40, education: 'UNIVERSITY', sex: 'FEMALE' },
  { school: '红河学院、云南大学', major: '财务', postYearsMin: 3 },
  { career: '副镇长 边境', assessments: '优秀' },
  { career: '查无此词' },
  { offset: 20_000 },
] as const

/** Builds forms with distinct names and a photo of about 25 KB each. */
async function buildZip(): Promise<Buffer> {
  const noise = await sharp(randomBytes(40 * 56 * 3), { raw: { width: 40, height: 56, channels: 3 } })
    .resize(413, 579)
    .jpeg({ quality: 50 })
    .toBuffer()
  const forms = Array.from({ length: formCount }, (_, n) => {
    const XingMing = '王李张刘陈杨黄赵周吴'.charAt(n % 10) + String.fromCodePoint(0x5000 + Math.floor(n / 10)) + '华'
    const changes = { XingMing, XingBie: n % 3 === 0 ? '女' : '男', ChuShengNianYue: `${1968 + (n % 25)}05`, ShenFenZheng: '' }
    return [
      `${n}.lrmx`,
      editorFile({ ...changes, QuanRiZhiJiaoYu_XueLi_BiYeYuanXiaoXi: schools[n % schools.length] ?? '' }, noise),
    ] as const
  })
  return Buffer.from(zipSync(Object.fromEntries(forms), { level: 1 }))
}

/** @returns seconds from the upload to the last stored form */
async function importForms(officer: Person, office: Node, body: Buffer): Promise<number> {
  const start = performance.now()
  const params = { importId: randomUUID() }
  async function finished(): Promise<imports.ImportDetail> {
    for (;;) {
      const detail = await officer.call(imports.getImport, { params })
      if (imports.runningImportStates.includes(detail.state)) await pause(200)
      else if (detail.counts.added === formCount) return detail
      else throw new Error(`the import is ${detail.state}: ${JSON.stringify([detail.counts, detail.stopReason])}`)
    }
  }
  await officer.call(uploadForms, { params: { organisationId: office.id, ...params }, query: { name: 'forms.zip' }, body })
  await officer.call(imports.commitImport, { params, body: { version: (await finished()).version } })
  await finished()
  return secondsSince(start)
}

async function copyFiles(app: App): Promise<void> {
  const copyOf = (column: string) => sql`(left(${sql.ref(column)}::text, 30) || lpad(n::text, 6, '0'))::uuid`
  const copies = sql`generate_series(1, ${Math.ceil(fileCount / formCount) - 1}::int) n`
  await transact(app.jobsPool, async (ctx) => {
    await ctx.query(sql`
      insert into cadres.file (county, id, node_id, path, name, spelt, sex)
      select county, ${copyOf('id')}, node_id, path, name, spelt, sex from cadres.file, ${copies}`)
    await ctx.query(sql`
      insert into cadres.fact (county, id, node_id, path, cadre_id, kind, from_day, until_day, answers, by_name)
      select county, gen_random_uuid(), node_id, path, ${copyOf('cadre_id')}, kind, from_day, until_day, answers, by_name
      from cadres.fact, ${copies}`)
    await ctx.query(
      sql`insert into cadres.summary (county, cadre_id, node_id, path) select county, id, node_id, path from cadres.file on conflict do nothing`,
    )
  })
}

const environment = await createBenchEnvironment()
try {
  const { url, dataDir } = environment
  await migrate(url, migrationFolders(modules))
  readKeys(undefined, dataDir)
  const settings = { ZONE: 'intranet', DATA_DIR: dataDir, MEMORY_DIR: dataDir, KEY_FILE: keyFileOf(undefined, dataDir), DATABASE_URL: url }
  const app = await openYigongli(readConfig({ ...settings, DEMO: '0', LOG_LEVEL: 'error' }), url)
  try {
    const office = (await transact(app.jobsPool, (ctx) => createTestTree(ctx, smallTree))).get('甲县委')
    if (office === undefined) throw new Error('the tree has no county')
    const officer = await signInAs(app, { role: 'PERSONNEL_OFFICER', node: office })
    await app.startWorker(false)
    const zip = await buildZip()
    const seconds = await importForms(officer, office, zip)
    await copyFiles(app)
    await runStatement(url, 'analyze')
    const indexing = performance.now()
    await runJobToEnd(app, 'cadres.refreshSummaries')
    const indexSeconds = secondsSince(indexing)
    await runStatement(url, 'vacuum analyze')
    const times: number[] = []
    for (const criteria of Array.from({ length: 10 }, () => searches).flat()) {
      const start = performance.now()
      await officer.call(searchCadres, { params: { organisationId: office.id }, query: { purpose: 'KEEPING', ...criteria } })
      times.push(performance.now() - start)
    }
    const percentile = (share: number) => times.toSorted((a, b) => a - b)[Math.floor(share * times.length)]?.toFixed(0)
    const rows = [
      [
        `import ${formatNumber(formCount)} forms with photos (${(zip.length / 2 ** 20).toFixed(0)} MB)`,
        `${seconds.toFixed(1)} s`,
        '60 s for 1,000',
      ],
      [`build the search rows of ${formatNumber(fileCount)} files`, `${indexSeconds.toFixed(0)} s`, ''],
      [`search them, ${times.length} times: median and p95`, `${percentile(0.5)} ms, ${percentile(0.95)} ms`, 'p95 under 300 ms at 50,000'],
    ]
    process.stdout.write(`${describeMachine()}\n\n${formatTable(['measure', 'result', 'target'], rows)}\n`)
  } finally {
    await app.close()
  }
} finally {
  await environment.close()
}
