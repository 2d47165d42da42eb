/** A published case, such as a disclosure or a class: its content, public comments, and links to related procedures. */
import { Link } from 'wouter'
import { getProcedure } from '#contract/core/procedures'
import { type getShown, getShownFile } from '#contract/core/publicCases'
import type { ReturnsOf } from '#contract/operation'
import type { Answers, CompiledCondition, Form } from '#procedures'
import { Attachments } from '../../../../shared/core/cases/Attachments.tsx'
import { formatCaseAnswers, formOf } from '../../../../shared/core/cases/caseAnswers.ts'
import { PublicComments } from '../../../../shared/core/cases/PublicComments.tsx'
import { callForFile } from '../../../../shared/client.ts'
import { formatDate } from '../../../../shared/dates.ts'
import { useLanguage, useLocalize, useT } from '../../../../shared/i18n.ts'
import { useOperation } from '../../../../shared/query.ts'
import { Facts } from '../../../ui/Facts.tsx'
import { Page } from '../../../ui/Page.tsx'
import { Article } from '../../../party-life/study/Article.tsx'
import { Cover } from '../../../../shared/illustrations/Cover.tsx'
import '../../../ui/feed/feed.css'
import '../../../party-life/study/study.css'

/** Text longer than this many characters is shown as an article instead of a table row. */
const articleLengthThreshold = 40

/** Fields that steer publishing and mean nothing to a reader, by procedure. */
const workflowFields: Record<string, string[]> = {
  article: ['column', 'agreed', 'reach', 'until', 'verdict', 'fault'],
  disclosure: ['kind', 'reach', 'until', 'clean'],
}

export function PublishedCasePage({ item }: { item: ReturnsOf<typeof getShown> }) {
  const t = useT()
  const localize = useLocalize()
  const language = useLanguage()
  const { id, organisationName, on, until, words, column, state, leads, name, text: fullText } = item
  const guide = useOperation(
    getProcedure,
    { params: { code: item.procedure }, query: { version: item.version } },
    { enabled: fullText === undefined },
  ).data

  const hidden = workflowFields[item.procedure]
  const forReaders = (form: Form<CompiledCondition>) =>
    Object.fromEntries(Object.entries(form).filter(([key]) => hidden?.includes(key) !== true))
  const forms = Object.entries(item.forms).map(([form, answers]) => [guide ? forReaders(formOf(guide, form)) : {}, answers] as const)
  const texts = forms.flatMap(([form, answers]) => findLongTexts(form, answers))
  return (
    <Page title={name} back="/news">
      <Cover title={name} />
      <p className="feed-byline">
        <span className="tag">{localize(column)}</span>
        {hidden === undefined && fullText === undefined && <span className="tag">{localize(state)}</span>}
        <span>{t('mobile.news.source', { name: organisationName })}</span>
        <time dateTime={on}>{formatDate(on, language)}</time>
        {until !== null && item.procedure !== 'article' && <span>{t('mobile.news.until', { day: formatDate(until, language) })}</span>}
      </p>
      {fullText !== undefined && <Article part={{ title: localize(words), text: fullText }} />}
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
          .flatMap(([form, answers]) => formatCaseAnswers(form, answers, localize))
          .filter(([, answer]) => answer !== name && !texts.some(([, text]) => text === answer))}
      />
      <PublicComments about={id} className="card" />
      {leads.flatMap(({ procedure, words: label, own, begins, href }) =>
        own || begins
          ? [
              <Link
                key={procedure}
                href={href ?? `/services/${procedure}/apply?${own ? '' : 'of=&'}about=${id}`}
                className="button outline wide"
              >
                {localize(label)}
              </Link>,
            ]
          : [],
      )}
    </Page>
  )

  function findLongTexts(form: Form<CompiledCondition>, answers: Answers): [title: string, text: string][] {
    return Object.entries(form).flatMap(([key, { type, short, words: label }]): [string, string][] => {
      const value = answers[key]
      return type === 'text' && typeof value === 'string' && (key === 'text' || value.length > articleLengthThreshold)
        ? [[localize(short ?? label), value]]
        : []
    })
  }
}
