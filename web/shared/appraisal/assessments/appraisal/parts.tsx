/** Parts of a secretary's report shared by the phone app and the console. Importing this file also loads their translations and styles. */
import type { z } from 'zod'
import type { SecretaryReport } from '#contract/appraisal/appraisals'
import { bands } from '#contract/appraisal/assessments'
import { schemeText } from '#contract/appraisal/schemeTexts'
import { addTranslations, useT } from '../../../i18n.ts'
import en from '../i18n/appraisal.en.json'
import zh from '../i18n/appraisal.zh.json'
import './appraisal.css'

addTranslations({ appraisal: zh }, { appraisal: en })

type Report = z.output<typeof SecretaryReport>

export function ReportFacts({ facts, open }: Pick<Report, 'facts'> & { open?: boolean }) {
  const t = useT()
  if (facts.length === 0) return null
  return (
    <details className="appraisal-facts" open={open}>
      <summary>{t('appraisal.facts')}</summary>
      <dl>
        {facts.map(({ name, sentence }) => (
          <div key={name}>
            <dt>{t(schemeText(name))}</dt>
            <dd>{t(sentence)}</dd>
          </div>
        ))}
      </dl>
    </details>
  )
}

export function AppraisalVotes({ votes }: Pick<Report, 'votes'>) {
  const t = useT()
  if (votes === null) return <p className="note">{t('appraisal.tooFew')}</p>
  return (
    <dl className="appraisal-votes" aria-label={t('appraisal.votes')}>
      {bands.map((band) => (
        <div key={band}>
          <dt>{t(bands.words[band])}</dt>
          <dd>{t('appraisal.count', { count: votes[band] })}</dd>
        </div>
      ))}
    </dl>
  )
}

declare global {
  interface TranslationKeys extends KeysOf<{ appraisal: typeof zh }> {}
}
