/** One published item: its content, public comments, and links to related procedures. */
import { Link } from 'wouter'
import { getProcedure } from '#contract/core/procedures'
import { getShown, getShownFile } from '#contract/core/publicCases'
import type { Answers, CompiledCondition, Form } from '#procedures'
import { Attachments } from '../../../../shared/core/cases/Attachments.tsx'
import { answersInWords, formOf } from '../../../../shared/core/cases/said.ts'
import { Voices } from '../../../../shared/core/cases/Voices.tsx'
import { callForFile } from '../../../../shared/client.ts'
import { showDay } from '../../../../shared/dates.ts'
import { useLanguage, useLocalize, useT } from '../../../../shared/i18n.ts'
import { useOperation } from '../../../../shared/query.ts'
import { QueryBoundary } from '../../../ui/QueryBoundary.tsx'
import { Facts } from '../../../ui/Facts.tsx'
import { Page } from '../../../ui/Page.tsx'
import { Article } from '../../../party-life/study/Article.tsx'
import '../../../party-life/study/study.css'

/** Text longer than this many characters is shown as an article instead of a table row. */
const longText = 40

export function NewsPage({ id }: { id: string }) {
  const t = useT()
  const localize = useLocalize()
  const language = useLanguage()
  const request = useOperation(getShown, { params: { caseId: id } })
  const shown = request.data
  const guide = useOperation(
    getProcedure,
    { params: { code: shown?.procedure ?? '' }, query: { version: shown?.version ?? 1 } },
    { enabled: shown !== undefined && shown.text === undefined },
  ).data

  const forms = Object.entries(shown?.forms ?? {}).map(([name, answers]) => [guide ? formOf(guide, name) : {}, answers] as const)
  const texts = forms.flatMap(([form, answers]) => longIn(form, answers))
  return (
    <Page title={shown?.name ?? t('mobile.news.title')} back="/news">
      <QueryBoundary asked={request}>
        {({ organisationName, on, until, words, state, leads, name, text: whole }) => (
          <>
            <p className="quiet">
              {[
                organisationName,
                showDay(on, language),
                localize(words),
                localize(state),
                until === null ? '' : t('mobile.news.until', { day: showDay(until, language) }),
              ]
                .filter(Boolean)
                .join(' · ')}
            </p>
            {whole !== undefined && <Article part={{ title: localize(words), text: whole }} />}
            {texts.map(([title, text]) => (
              <Article key={title} part={{ title, text }} />
            ))}
            {forms.map(([, answers]) => (
              <Attachments
                key={Object.keys(answers).join(' ')}
                answers={answers}
                fetch={(fileId) => callForFile(getShownFile, { params: { caseId: id, fileId } })}
              />
            ))}
            <Facts
              rows={forms
                .flatMap(([form, answers]) => answersInWords(form, answers, localize))
                .filter(([, answer]) => answer !== name && !texts.some(([, text]) => text === answer))}
            />
            <Voices about={id} className="card" />
            {leads.flatMap(({ procedure, words: called, own, begins }) =>
              own || begins
                ? [
                    <Link
                      key={procedure}
                      href={`/services/${procedure}/apply?${own ? '' : 'of=&'}about=${id}`}
                      className="button outline wide"
                    >
                      {localize(called)}
                    </Link>,
                  ]
                : [],
            )}
          </>
        )}
      </QueryBoundary>
    </Page>
  )

  function longIn(form: Form<CompiledCondition>, answers: Answers): [title: string, text: string][] {
    return Object.entries(form).flatMap(([key, { type, short, words }]): [string, string][] => {
      const value = answers[key]
      return type === 'text' && typeof value === 'string' && value.length > longText ? [[localize(short ?? words), value]] : []
    })
  }
}
