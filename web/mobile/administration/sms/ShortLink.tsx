/**
 * The page at `/c`, the fixed URL in text messages. Messages may not contain personal links, so the user enters a mobile number and a short
 * code here to open theirs.
 */
import { openSmsLink } from '#contract/administration/sms'
import { parsePhoneNumber } from '../../../shared/digits.ts'
import { addTranslations, useT } from '../../../shared/i18n.ts'
import en from '../../../shared/administration/sms/i18n/shortLink.en.json'
import zh from '../../../shared/administration/sms/i18n/shortLink.zh.json'
import { useAction } from '../../../shared/query.ts'
import { Page } from '../../ui/Page.tsx'
import { Form } from '../../ui/form/Form.tsx'
import { useFormValues } from '../../../shared/questions.ts'

addTranslations({ shortLink: zh }, { shortLink: en })

export function ShortLink() {
  const t = useT()
  const answers = useFormValues({ phone: '', key: '' })
  const action = useAction(openSmsLink)

  async function open(): Promise<void> {
    const { phone, key } = answers.value
    location.replace((await action.run({ body: { phone: parsePhoneNumber(phone), key } })).link)
  }

  return (
    <Page title={t('shortLink.title')} back="/">
      <Form
        className="card"
        fields={{
          phone: { type: 'text', label: t('shortLink.phone'), longest: 20 },
          key: { type: 'text', label: t('shortLink.key'), longest: 6 },
        }}
        answers={answers}
        action={action}
        submitLabel={t('shortLink.open')}
        onSend={open}
      />
    </Page>
  )
}

declare global {
  interface TranslationKeys extends KeysOf<{ shortLink: typeof zh }> {}
}
