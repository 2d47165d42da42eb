/** 用户协议 and 隐私政策. Keep their texts true to docs/security.md. */
import type { ReactElement } from 'react'
import { useT } from '../../../shared/i18n.ts'
import { Page } from '../../ui/Page.tsx'
import { Section } from '../../ui/Section.tsx'

const terms = ['scope', 'account', 'conduct', 'cases', 'offline', 'contact'] as const
const privacy = ['collected', 'notRecorded', 'device', 'access', 'protection', 'retention', 'rights'] as const

export function TermsPage(): ReactElement {
  const t = useT()
  return <LegalText title={t('signIn.terms')} clauses={terms.map((name) => t(`legalText.terms.${name}`))} />
}

export function PrivacyPage(): ReactElement {
  const t = useT()
  return <LegalText title={t('signIn.privacy')} clauses={privacy.map((name) => t(`legalText.privacy.${name}`))} />
}

/** The first line of a clause is its heading, and each further line a paragraph. */
function LegalText({ title, clauses }: { title: string; clauses: readonly string[] }): ReactElement {
  return (
    <Page title={title} back="/">
      {clauses.map((clause) => {
        const [heading = '', ...paragraphs] = clause.split('\n')
        return (
          <Section key={heading} title={heading}>
            {paragraphs.map((text) => (
              <p key={text} className="legal-text">
                {text}
              </p>
            ))}
          </Section>
        )
      })}
    </Page>
  )
}
