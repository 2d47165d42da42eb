/** 蓝田县 on 20 August 2026, seven weeks after going live: no demo, no SMS, one township and three branches that have not met. */
import type { Page } from 'playwright-core'
import { expect, inject } from 'vitest'
import type { ImportKind } from '#contract/administration/imports'
import { decidePostBatch } from '#contract/portal/postBatches'
import type { Role } from '#contract/roles'
import { type Node, setClock } from '#platform'
import type { Person, TestApp } from '#test-app'
import { servePages } from '../../../server/staticPages.ts'
import { nextApplicantIdentityNumber } from '../../../server/test/drivers/admission.ts'
import { importFile } from '../../../server/test/drivers/importFile.ts'
import { createEmptyApp, createInstallation, getNodeByName } from '../../../server/test/fixtures/newInstallation.ts'
import { runJobToEnd } from '../../../server/test/harness/passTime.ts'
import { signInByName } from '../../../server/test/harness/person.ts'
import { connectDevices, type DisplayOptions } from '../devices.ts'
import { shareSession } from '../signInDevice.ts'

/** The secretary comes first, and then the recorder. */
const branches = {
  沙河村党支部: ['李建国', '王秀英', '张德福', '刘志强', '陈红梅'],
  漫道村党支部: ['吴天明', '郑桂兰', '冯卫东', '何春生'],
  麻坡村党支部: ['杨建平', '钱晓燕', '许文'],
}

const staff = {
  周敏: 'ORG_DEPARTMENT',
  刘安全: 'SECURITY_ADMIN',
  孙部长: 'APPROVER',
  赵主任: 'ORG_DEPARTMENT',
  罗组委: 'COMMITTEE_ADMIN',
  李建国: 'BRANCH_SECRETARY',
  吴天明: 'BRANCH_SECRETARY',
  杨建平: 'BRANCH_SECRETARY',
  王秀英: 'RECORDER',
} satisfies Record<string, Role>

export interface County {
  /** Its worker runs, but no scheduled job does. */
  testApp: TestApp
  node(name: '蓝田县委' | '洩湖镇党委' | keyof typeof branches): Promise<Node>
  /** An API client in this person's post. */
  as(name: keyof typeof staff): Promise<Person>
  /** Opens a page in this person's post, on a desktop if the path starts with `/console`. */
  open(name: keyof typeof staff, path: string, display?: DisplayOptions): Promise<Page>
  closePages(): Promise<void>
  close(): Promise<void>
}

async function importPeople(testApp: TestApp, as: County['as']): Promise<void> {
  const into = await getNodeByName(testApp, '蓝田县委')
  let phones = 0
  const newPhone = () => `136000000${String((phones += 1)).padStart(2, '0')}`
  async function load(kind: ImportKind, ...file: string[][]): Promise<void> {
    const { id, rows } = await importFile(testApp, await as('周敏'), { kind, into, file })
    expect(rows.filter(({ outcome }) => outcome !== 'added')).toEqual([])
    if (kind !== 'organisations')
      await (await as('刘安全')).call(decidePostBatch, { params: { postBatchId: id }, body: { approved: true } })
    await testApp.catchUp()
  }
  await load('organisations', ['名称', '上级'], ['洩湖镇党委', '蓝田县委'], ...Object.keys(branches).map((name) => [name, '洩湖镇党委']))
  const members = Object.entries(branches).flatMap(([branch, names]) =>
    names.map((name, index) => {
      const office = ['书记', '组织委员'][index] ?? ''
      return [name, nextApplicantIdentityNumber('1980-01-01'), branch, '2005-07-01', '正式党员', newPhone(), office]
    }),
  )
  await load('roster', ['姓名', '身份证号', '所在党支部', '入党时间', '人员类别', '手机号', '党内职务'], ...members)
  await load(
    'posts',
    ['姓名', '手机号', '所在党组织', '岗位'],
    ['罗组委', newPhone(), '洩湖镇党委', '党委管理员'],
    ['孙部长', newPhone(), '蓝田县委', '审批人'],
    ['赵主任', newPhone(), '蓝田县委', '组织部管理员'],
  )
}

/** Sets the county up through the wizard's and the importer's API. */
export async function createCounty(): Promise<County> {
  setClock('2026-07-01T15:00:00+08:00')
  const testApp = await createEmptyApp()
  await servePages(testApp.app.http, inject('dist'))
  const devices = await connectDevices(testApp.app.http)
  await createInstallation({ place: '蓝田县', areaCode: '610122000000', goLiveOn: '2026-07-01', names: ['周敏', '刘安全'] }, testApp)
  const as: County['as'] = (name) => signInByName(testApp.app, name, staff[name])
  await importPeople(testApp, as)
  setClock('2026-08-20T10:00:00+08:00')
  await runJobToEnd(testApp.app, 'duties.turnTheDay')
  await testApp.catchUp()
  await testApp.app.startWorker(false)
  return {
    testApp,
    as,
    node: (name) => getNodeByName(testApp, name),
    async open(name, path, display) {
      const person = await as(name)
      const size = path.startsWith('/console') ? 'console' : 'phone'
      return devices.open(path, { size, ...display }, (device) => shareSession(device, devices.url, person))
    },
    closePages: () => devices.closePages(),
    close: () => devices.close().finally(() => testApp.close()),
  }
}
