/**
 * The page at `/c`, the fixed URL in text messages. Messages may not contain personal links, so the user enters a mobile number and a short
 * code here to open theirs.
 */
import { type FormEvent, useState } from 'react'
import { openSmsLink } from '#contract/administration/sms'
import { parsePhoneNumber } from '../../../shared/digits.ts'
import { addTranslations, useT } from '../../../shared/i18n.ts'
import en from '../../../shared/administration/sms/i18n/shortLink.en.json'
import zh from '../../../shared/administration/sms/i18n/shortLink.zh.json'
import { useAction } from '../../../shared/query.ts'
import { Fields } from '../../ui/form/Fields.tsx'
import { Page } from '../../ui/Page.tsx'
import { ErrorMessage } from '../../ui/ErrorMessage.tsx'

addTranslations({ shortLink: zh }, { shortLink: en })

export function ShortLink() {
  const t = useT()
  const [values, setValues] = useState({ phone: '', key: '' })
  const { run, busy, problem } = useAction(openSmsLink)

  async function submit(event: FormEvent) {
    event.preventDefault()
    location.replace((await run({ body: { phone: parsePhoneNumber(values.phone), key: values.key } })).link)
  }

  return (
    <Page title={t('shortLink.title')} back="/">
      <form className="card" onSubmit={(event) => void submit(event).catch(() => {})} noValidate>
        <Fields
          fields={{
            phone: { type: 'text', label: t('shortLink.phone'), longest: 20 },
            key: { type: 'text', label: t('shortLink.key'), longest: 6 },
          }}
          value={values}
          change={(part) => setValues({ ...values, ...part })}
        />
        <ErrorMessage problem={problem} />
        <button type="submit" className="button wide" disabled={busy}>
          {t('shortLink.open')}
        </button>
      </form>
    </Page>
  )
}

declare global {
  interface TranslationKeys extends KeysOf<{ shortLink: typeof zh }> {}
}
