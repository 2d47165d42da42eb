import { randomUUID } from 'node:crypto'
import sharp from 'sharp'
import { afterAll, beforeAll, expect, test } from 'vitest'
import { findNode } from '#modules/directory/organisations'
import { signIn } from '#contract/portal/identity'
import { proposedSignInPolicy } from '#contract/portal/signInPolicy'
import * as contract from '#contract/administration/setup'
import { createTestApp, type TestApp } from '#test-app'
import { createSetupToken } from './link.ts'
import { expectNoLostUpdate } from '../../../test/drivers/versions.ts'

let testApp: TestApp
beforeAll(async () => {
  testApp = await createTestApp([], { spoilt: true })
})
afterAll(() => testApp.close())

const password = 'correct horse battery'
const administrator = { role: 'ORG_DEPARTMENT', name: '周敏', phone: '19900000101', password } as const
const approver = { role: 'SECURITY_ADMIN', name: '刘志', phone: '19900000102', password } as const
const body = {
  organisation: { nameFull: '中共琼海市委员会', shortName: '琼海市委', kind: 'LOCAL_COMMITTEE', areaCode: '469002000000' } as const,
  goLiveOn: '2026-12-01',
  displayName: '琼海党建',
  administrators: [administrator, approver],
}

test(
  'the link sets up a county of another province once, and the checklist shows what is missing @main',
  { timeout: 180_000 },
  async () => {
    const { stranger } = testApp
    const replaced = (await testApp.inside(createSetupToken)) ?? ''
    const secret = (await testApp.inside(createSetupToken)) ?? ''
    expect(await stranger.call(contract.getBranding)).toEqual({ displayName: null, brandColour: null, logoVersion: null, needsSetup: true })
    expect((await stranger.refusal(contract.initialise, { secret: replaced, body })).code).toBe('SETUP_LINK_INVALID')
    const samePerson = { ...body, administrators: [administrator, { ...approver, phone: administrator.phone }] }
    expect((await stranger.refusal(contract.initialise, { secret, body: samePerson })).fields[0]?.path).toBe('body.administrators.1.phone')
    const weak = { ...body, signInPolicy: proposedSignInPolicy, administrators: [administrator, { ...approver, password: '1111111111' }] }
    expect((await stranger.refusal(contract.initialise, { secret, body: weak })).fields[0]?.path).toBe('body.administrators.1.password')

    const params = await stranger.call(contract.initialise, { secret, body })
    expect((await stranger.refusal(contract.initialise, { secret, body })).code).toBe('SETUP_LINK_INVALID')
    expect(await testApp.inside(createSetupToken)).toBeUndefined()
    const me = await stranger.call(signIn, { body: { phone: administrator.phone, password, deviceId: randomUUID() } })
    expect(me.staffSignIn, 'the policy is off unless requested').toBeUndefined()
    expect(me.posts).toMatchObject([{ role: 'ORG_DEPARTMENT', atTop: true, organisationName: '琼海市委' }])

    const top = await testApp.inside((ctx) => findNode(ctx, params.organisationId))
    const admin = await testApp.signIn('ORG_DEPARTMENT', top ?? '')
    const { items, finished } = await admin.call(contract.getChecklist, { params })
    expect(finished).toBe(false)
    // The administrator whom this test added has neither a password nor an activation code.
    expect(items.find(({ key }) => key === 'sms')?.detail.en).toContain('cannot sign in yet: 1.')
    expect(items.filter(({ state }) => state === 'MISSING').map(({ key }) => key)).toEqual([
      'sms',
      'organisations',
      'members',
      'posts',
      'agencies',
    ])

    expect((await admin.refusal(contract.putLogo, { params, body: Buffer.from('not a picture') })).code).toBe('FILE_NOT_READABLE')
    const picture = await sharp({ create: { width: 600, height: 300, channels: 3, background: '#c8161d' } })
      .jpeg()
      .toBuffer()
    await expectNoLostUpdate({
      readVersion: async () => (await stranger.call(contract.getBranding)).displayNameVersion,
      save: (which, version) => admin.ask(contract.putDisplayName, { params, body: { displayName: `党建${which}`, version } }),
    })
    await admin.call(contract.putDisplayName, { params, body: { displayName: '琼海党建', brandColour: '#1a66cc' } })
    await admin.call(contract.putDisplayName, { params, body: { displayName: '琼海党建' } })
    expect(await stranger.call(contract.getBranding), 'an omitted colour is kept').toMatchObject({ brandColour: '#1a66cc' })
    await admin.call(contract.putLogo, { params, body: picture })
    expect(await sharp((await stranger.call(contract.getLogo)) as Buffer).metadata()).toMatchObject({
      format: 'png',
      width: 192,
      height: 192,
    })
    expect(await stranger.call(contract.getManifest)).toMatchObject({ name: '琼海党建' })
  },
)
