/** The intranet serves only some operations, but shares the console's code. This test follows its imports to find calls to the others. */
import { readFileSync } from 'node:fs'
import { createRequire, registerHooks } from 'node:module'
import { join } from 'node:path'
import { parseSync } from 'oxc-parser'
import { expect, test } from 'vitest'
import { operationsOf } from '#contract'
import { intranetOperations } from '#contract/intranet'
import { importsOf, listReachable } from '../../server/test/static/importGraph.ts'
import type { Feature } from '../console/ui/feature.ts'

/** Files that never run on the intranet, by the reason. Their imports are not followed. */
const unusedFiles: Record<string, string[]> = {
  'the file or its parent checks the zone': [
    'console/administration/activation/NewPhoneCodes.tsx',
    'console/core/rooms/Calls.tsx',
    'console/directory/members/BulkEdit.tsx',
    'console/directory/members/MemberLookup.tsx',
    'console/directory/members/MemberMerges.tsx',
    'console/directory/organisations/organisation/BasicsForm.tsx',
    'console/portal/exports/ExportStatus.tsx',
    'console/portal/overview/WorkbenchFigures.tsx',
    'console/portal/papers/Exports.tsx',
    'console/today/Figures.tsx',
    'console/today/NeedsHelpSection.tsx',
    'console/today/OwnDuties.tsx',
    'console/today/UpcomingGatherings.tsx',
    'shared/Activate.tsx',
    'shared/administration/integrations/ExternalSignIn.tsx',
    'shared/core/rooms/lazy.ts',
  ],
  'needs a permission that `usePermission` denies on the intranet': [
    'console/directory/members/GroupsPane.tsx',
    'console/directory/members/MemberForm.tsx',
    'console/directory/members/RevealIdentity.tsx',
    'console/directory/members/TransferMemberForm.tsx',
  ],
  'only for procedures of the extranet': [
    'console/core/cases/CertificatePart.tsx',
    'console/core/cases/RevealReporter.tsx',
    'console/directory/maps/GroundControl.tsx',
    'console/media/library/AssetField.tsx',
    'console/membership/admission/AdmissionsPage.tsx',
    'console/public-services/reports/ReportRecord.tsx',
    'shared/core/cases/PublicComments.tsx',
    'shared/membership/elections/pages.ts',
  ],
  'no link on the intranet leads there': [
    'console/administration/setup/FirstRun.tsx',
    'console/core/rooms/RoomPage.tsx',
    'console/party-life/meetings/gathering/GatheringPage.tsx',
  ],
  'only pages of the extranet turn on offline mode': ['console/core/cases/counter/offlineMode.ts'],
  'only inside WeChat and similar apps': ['shared/downloadLink.ts'],
}

/** In files that do run: the operations that the intranet does not serve, and why that does no harm. */
const harmlessCalls: Record<string, [operationIds: string[], reason: string]> = {
  'console/core/cases/NewCaseForm.tsx': [['cases.getShown', 'cases.openMyCase'], 'only for procedures of the extranet'],
  'console/directory/members/MembersPage.tsx': [['statistics.getRosterBook', 'statistics.putRosterExport'], 'checks the zone'],
  'console/directory/organisations/organisation/Particulars.tsx': [['organisations.putParticulars'], 'needs correct:organisation'],
  'console/find/useNameMatches.ts': [['meetings.listGatherings'], 'needs read:gathering'],
  'console/portal/exports/useExport.ts': [['exports.listExports'], 'only for an export, which the intranet does not offer'],
  'shared/branding.tsx': [['setup.getBranding', 'setup.getLogo', 'setup.getManifest'], 'keeps the default branding if the request fails'],
  'shared/directory/members/corrections.ts': [
    ['members.correctMemberChange', 'members.previewMemberCorrection'],
    'its callers check the zone',
  ],
}

const web = join(import.meta.dirname, '..')
const require = createRequire(import.meta.url)

// Node cannot load JSX, and the workbench is the only page that a manifest imports statically.
const hooks = registerHooks({
  load: (url, context, next) =>
    url.endsWith('/TodayPage.tsx') ? { format: 'module', source: 'export const TodayPage = null', shortCircuit: true } : next(url, context),
})
const { features, isAvailable } = await import('../intranet/features.ts').finally(() => hooks.deregister())

/** Lists the source text of the `load` function of each page that the intranet has. */
const listLoaders = ({ pages }: Feature): string[] =>
  Object.entries(pages).flatMap(([id, page]) => (isAvailable(id, page) ? String(page.load) : []))

/** Of the files that a manifest of the console loads lazily, only the intranet's pages count. */
function listImportedFiles(file: string): string[] {
  const manifest = /^console\/.*\/manifest\.ts$/.test(file) ? (require(join(web, file)) as Record<string, Feature>) : undefined
  const loaders =
    manifest &&
    features
      .filter((feature) => Object.values(manifest).includes(feature))
      .flatMap(listLoaders)
      .join()
  return importsOf(web, [file]).flatMap(({ to = '', kind, specifier }) => {
    const isOtherPage = kind === 'dynamic' && loaders?.includes(`'${specifier}'`) === false
    return kind === 'type' || isOtherPage || !/\.tsx?$/.test(to) ? [] : to
  })
}

const servedIds = new Set(intranetOperations.map(({ id }) => id))

/** Lists the ids of the operations that a file imports from the contract and that the intranet does not serve. */
async function listUnservedIds(file: string): Promise<string[]> {
  const ids: string[] = []
  for (const { moduleRequest, entries } of parseSync(file, readFileSync(join(web, file), 'utf8')).module.staticImports) {
    if (!moduleRequest.value.startsWith('#contract')) continue
    const contract = (await import(moduleRequest.value)) as Record<string, unknown>
    // `import * as` has no name, and counts as all exports.
    const imported = entries.flatMap(({ isType, importName: { name } }): object[] =>
      isType ? [] : [name === null ? contract : { one: contract[name] }],
    )
    ids.push(...operationsOf(imported).map(({ id }) => id))
  }
  return ids.filter((id) => !servedIds.has(id)).toSorted()
}

const unused = Object.values(unusedFiles).flat()
const reached = listReachable(['intranet/main.tsx'], (file) => (unused.includes(file) ? [] : listImportedFiles(file)))

test('the pages of the intranet call only operations that it serves', async () => {
  const found: Record<string, string[]> = {}
  for (const file of reached.filter((each) => !unused.includes(each))) {
    const ids = await listUnservedIds(file)
    if (ids.length > 0) found[file] = ids
  }
  const harmless = Object.fromEntries(Object.entries(harmlessCalls).map(([file, [ids]]) => [file, ids]))
  expect(found, 'serve it in contract/intranet.ts, or hide it on the intranet and list it here').toEqual(harmless)
})

test('the imports lead to each page of the intranet and to each file that is listed as unused', () => {
  const sources = reached.map((file) => readFileSync(join(web, file), 'utf8')).join('\n')
  const components = features.flatMap(listLoaders).flatMap((load) => /\.(\w+)$/.exec(load)?.[1] ?? [])
  expect(components.length).toBeGreaterThan(30)
  expect(components.filter((name) => !new RegExp(`export (function|const) ${name}\\b`).test(sources))).toEqual([])
  expect(unused.filter((file) => !reached.includes(file))).toEqual([])
})
