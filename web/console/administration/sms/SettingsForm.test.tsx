import { fireEvent, screen } from '@testing-library/dom'
import { expect, test } from 'vitest'
import { getSmsSettings, putSmsSettings } from '#contract/administration/sms'
import { me } from '#contract/portal/identity'
import formTexts from '../../../shared/form/i18n/formFields.zh.json'
import texts from '../../../shared/i18n/zh/console.json'
import { click, press, setUpPages, textsOf } from '../../../test/renderPages.tsx'
import { Console } from '../../Console.tsx'
import { features } from '../../features.ts'
import { registerFeatures } from '../../ui/navigation.ts'

registerFeatures(features)
const { render, signInApi } = setUpPages(<Console />, { console: texts })

test('choosing texts without links shows the new templates, asks to register them, and is saved', async () => {
  const admin = await signInApi('王海燕', 'ORG_DEPARTMENT')
  const params = { organisationId: (await admin.call(me)).posts.find(({ id }) => id === admin.postId)?.organisationId ?? '' }
  const account = { endpoint: 'https://sms.invalid', account: 'id', secret: 'secret', signature: '示范县委组织部' }
  await admin.call(putSmsSettings, {
    params,
    body: { ...account, provider: 'ALIYUN', templateIds: { CODE: 'SMS_1', CASE_CLOSED: 'SMS_2' } },
  })
  await render('/console/sms', '王海燕')
  await click(await screen.findByText('短信模板'))
  await screen.findByText(/已办结。可访问http/)
  await click(screen.getByLabelText('短信不含网址'))
  await screen.findByText(/已办结。可在平台“服务”页的“短信查询”中，凭查询码\$\{key\}/)
  expect(textsOf('.ant-form-item-extra').join()).not.toContain('http')
  expect(textsOf('.ant-alert').join()).toContain('重新报备')
  await press('保存设置')
  await expect.poll(async () => (await admin.call(getSmsSettings, { params })).settings?.isLinkFree).toBe(true)
})

test('a colleague’s change is shown and merged, and the typed text stays', async () => {
  const admin = await signInApi('王海燕', 'ORG_DEPARTMENT')
  const params = { organisationId: (await admin.call(me)).posts.find(({ id }) => id === admin.postId)?.organisationId ?? '' }
  const body = { provider: 'GATEWAY', endpoint: 'https://sms.invalid', secret: 'secret', signature: '示范县委组织部' } as const
  await admin.call(putSmsSettings, { params, body })
  await render('/console/sms', '王海燕')
  fireEvent.change(await screen.findByDisplayValue(body.signature), { target: { value: '示范县委' } })
  await admin.call(putSmsSettings, { params, body: { ...body, endpoint: 'https://other.invalid' } })
  await press('保存设置')
  await screen.findByText('https://other.invalid')
  await press(formTexts.conflict.merge)
  // The button keeps its loading icon, because a simulated DOM ends no animation.
  await press(/保存设置/)
  await expect
    .poll(async () => (await admin.call(getSmsSettings, { params })).settings)
    .toMatchObject({ endpoint: 'https://other.invalid', signature: '示范县委' })
})
