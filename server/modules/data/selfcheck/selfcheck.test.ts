import { strFromU8, unzipSync } from 'fflate'
import { expect, onTestFinished, test } from 'vitest'
import { putSiteDetails } from '#contract/administration/site'
import { exportSelfCheck, getSelfCheck } from '#contract/data/selfcheck'
import { type AppOptions, sql } from '#platform'
import { createTestApp } from '#test-app'
import { enrolTotp, setSignInPolicy } from '../../../test/drivers/signInPolicy.ts'
import { checkKeyFile } from './controls/keyFile.ts'

async function openInstallation(zone: 'extranet' | 'intranet', options: Partial<AppOptions> = {}) {
  const testApp = await createTestApp(undefined, { zone, ...options })
  onTestFinished(() => testApp.close())
  const admin = await testApp.signIn('SECURITY_ADMIN', '省委')
  const params = { organisationId: testApp.node('省委').id }
  const readStates = async () =>
    Object.fromEntries((await admin.call(getSelfCheck, { params })).controls.map(({ key, state }) => [key, state]))
  return { testApp, admin, params, readStates }
}

test('states follow the installation, and only its top administrators and auditors read them @main', async () => {
  const { testApp, admin, params, readStates } = await openInstallation('extranet')
  const unchanged = {
    passwords: 'NOT_MET',
    policeNumber: 'NOT_MET',
    audit: 'NOT_MET',
    backup: 'MANUAL',
    virusScan: 'ABSENT',
    keyFile: 'NOT_MET',
  }
  expect(await readStates()).toMatchObject({ ...unchanged, secondFactor: 'NOT_MET', administrators: 'NOT_MET', icpNumber: 'NOT_MET' })
  const county = await testApp.signIn('ORG_DEPARTMENT', '甲县委')
  expect((await county.refusal(getSelfCheck, { params: { organisationId: testApp.node('甲县委').id } })).code).toBe('KIND_NOT_APPLICABLE')

  await testApp.signIn('SYSTEM_ADMIN', '省委')
  const auditor = await testApp.signIn('AUDITOR', '省委')
  const [audited, administered] = [await auditor.call(getSelfCheck, { params }), await admin.call(getSelfCheck, { params })]
  expect(audited.controls.map(({ key, state }) => [key, state])).toEqual(administered.controls.map(({ key, state }) => [key, state]))
  const body = { operator: '省信息中心', contact: '', icpNumber: '滇ICP备00000000号', policeNumber: '', appNumber: '', version: 0 }
  await admin.call(putSiteDetails, { params, body })
  await enrolTotp(admin)
  await setSignInPolicy(testApp, { passwordDays: null })
  expect(await readStates()).toMatchObject({ ...unchanged, secondFactor: 'MET', administrators: 'MET', icpNumber: 'MET' })
  expect(await readStates()).toMatchObject({ statisticsNoise: 'MET' })
  await setSignInPolicy(testApp, { statisticsNoise: false })
  expect(await readStates()).toMatchObject({ secondFactor: 'MET', statisticsNoise: 'NOT_MET' })
})

test('a PostgreSQL with OpenSSL 1.1.1 needs action', async () => {
  const { readStates } = await openInstallation('extranet', { hasOutdatedDatabase: async () => true })
  expect(await readStates()).toMatchObject({ databaseBuild: 'NOT_MET' })
})

test('the intranet’s report has the disclaimer and every control of its page, but no filing numbers', async () => {
  const { admin, params } = await openInstallation('intranet')
  const { controls, disclaimer } = await admin.call(getSelfCheck, { params })
  const report = (await admin.call(exportSelfCheck, { params })) as Buffer
  const document = strFromU8(unzipSync(report)['word/document.xml'] ?? new Uint8Array())
  for (const { zh } of [disclaimer, ...controls.flatMap(({ title, source, action }) => [title, source, action])])
    expect(document).toContain(zh)
  for (const text of ['OFD', '核查结论', '核查人', '单位：省委']) expect(document).toContain(text)
  expect(document).not.toContain('ICP')
})

test('the findings name the missing administrators, and count unused accounts that are still active', async () => {
  const { testApp, admin, params } = await openInstallation('extranet')
  const auditor = await testApp.signIn('AUDITOR', '省委')
  await enrolTotp(admin)
  await setSignInPolicy(testApp)
  await testApp.inside(async (ctx) => {
    await ctx.query(sql`update platform.post set granted_at = '2020-01-01' where account_id = ${auditor.accountId}`)
    await ctx.query(sql`update platform.session set used_on = platform.today() - 181 where account_id = ${auditor.accountId}`)
  })
  const controls = Object.fromEntries((await admin.call(getSelfCheck, { params })).controls.map((control) => [control.key, control]))
  expect(controls).toMatchObject({
    administrators: { state: 'NOT_MET', finding: { zh: '缺少系统管理员。' } },
    unusedAccounts: { state: 'MANUAL', finding: { zh: expect.stringContaining('未停用1人') } },
    networks: { finding: { zh: '登录策略未设置此项。' } },
  })
})

test.each([
  ['/srv/yigongli/data/production-keys.json', 'NOT_MET'],
  ['/srv/yigongli/keys.json', 'NOT_MET'],
  ['/srv/yigongli/data-keys/keys.json', 'MET'],
  ['/etc/yigongli/keys.json', 'MET'],
  [undefined, 'MANUAL'],
])('a key file at %s, with the data in /srv/yigongli/data, is %s', async (keyFile, state) => {
  expect((await checkKeyFile({ keyFile, dataDir: '/srv/yigongli/data/' })).state).toBe(state)
})
