/** What the two archive commands share, and the import's report as text. */
import { tableLabel } from '#modules/data/analytics'
import { readConfig } from '#platform'
import { openYigongli } from '../open.ts'
import { useExistingDatabase } from '../postgres.ts'
import type { ImportReport } from './importArchive.ts'
import type { Installation } from './installation.ts'

/** Opens the installation, whether or not its server is running. @throws Error on the intranet, whose data must not leave in plain text */
export async function withInstallation<T>(work: (installation: Installation) => Promise<T>): Promise<T> {
  const config = readConfig(process.env)
  if (config.zone === 'intranet')
    throw new Error('内网数据不能明文导出或并入，请使用 npm run backup / not available on the intranet; use npm run backup')
  const database = await useExistingDatabase(config)
  try {
    const app = await openYigongli(config, database.url)
    return await work({ app, url: database.url }).finally(() => app.close())
  } finally {
    await database.stop()
  }
}

const conclusions: Record<Exclude<ImportReport['state'], 'ALREADY_JOINED'>, string> = {
  READY: '✓ 预览完成，没有冲突。请先备份，再加 --apply 并入 / preview only, no conflicts; back up, then add --apply',
  BLOCKED:
    '✗ 未作任何更改。请处理以上冲突；修改原平台后须重新导出 / nothing changed; resolve the conflicts, and export again if you change the old installation',
  IMPORTED: '✓ 已并入。请用短信验证码登录，或在“激活码”中发放激活码 / imported; people sign in by SMS code or with a new activation code',
  ALREADY_IMPORTED: '✓ 该数据包已并入，未作任何更改 / this archive was already imported; nothing changed',
}

/** The report, with the conflicts and the conclusion last. */
export function formatReport({ state, name, superior, tables, notices, conflicts }: ImportReport): string {
  if (state === 'ALREADY_IMPORTED') return conclusions[state]
  if (state === 'ALREADY_JOINED')
    return [
      `✗ ${name}此前已并入本平台，不能再次并入，未作任何更改。其后的变动请在本平台补录。`,
      `  ${name} has already joined and cannot join again; nothing changed. Enter later changes here.`,
    ].join('\n')
  const list = (isImported: boolean): string[] =>
    [
      ...Map.groupBy(
        tables.filter((table) => table.isImported === isImported),
        ({ label }) => label,
      ),
    ].map(([label, group]) => `  ${label}: ${group.map((table) => `${tableLabel(table.name).zh} ${table.rows}`).join(', ')}`)
  return [
    `${name} → ${superior}`,
    state === 'IMPORTED' ? '已并入 / imported:' : '待并入 / to import:',
    ...list(true),
    '仅存档的记录 / records that stay in the archive:',
    ...list(false),
    ...notices.map(({ zh, en }) => `! ${zh}\n  ${en}`),
    ...conflicts.map(({ zh, en }) => `✗ ${zh}\n  ${en}`),
    conclusions[state],
  ].join('\n')
}
