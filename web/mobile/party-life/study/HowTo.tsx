/** 党务知识库: how-to answers, each with its rule and the page that does the job. It is part of the app, so it works offline. */
import { type ReactElement, useState } from 'react'
import { Link } from 'wouter'
import { type HowTo as Entry, howTos } from '#rules'
import { useT } from '../../../shared/i18n.ts'
import { Empty } from '../../../shared/states.tsx'
import { Page } from '../../ui/Page.tsx'
import { RuleSheet } from '../../ui/RuleSheet.tsx'
import { SearchBox, useSearchText } from '../../ui/SearchBox.tsx'
import { Section } from '../../ui/Section.tsx'
import { searchHowTos } from './searchHowTos.ts'
import './study.css'

export function HowTo(): ReactElement {
  const t = useT()
  const q = useSearchText()
  const [cited, setCited] = useState<Entry>()
  const found = searchHowTos(howTos, q)
  return (
    <Page title={t('course.shortcut.howTo')} back="/study" banner={<SearchBox label={t('course.searchAnswers')} />}>
      {[...new Set(found.map(({ topic }) => t(topic)))].map((topic) => (
        <Section key={topic} title={topic}>
          {found
            .filter((entry) => t(entry.topic) === topic)
            .map((entry) => (
              <details key={entry.ruleId} className="how-to" open={found.length === 1}>
                <summary>{t(entry.question)}</summary>
                <p>{t(entry.answer)}</p>
                <div className="acts">
                  <button type="button" className="button outline small" onClick={() => setCited(entry)}>
                    {t('mobile.duty.why')}
                  </button>
                  <Link href={entry.href} className="button small">
                    {t('course.goAndDo')}
                  </Link>
                </div>
              </details>
            ))}
        </Section>
      ))}
      {found.length === 0 && <Empty text={t('course.noAnswers')} />}
      {cited !== undefined && <RuleSheet ruleId={cited.ruleId} sentence={cited.answer} onClose={() => setCited(undefined)} />}
    </Page>
  )
}
