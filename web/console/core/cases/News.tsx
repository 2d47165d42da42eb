/** Public notices (公示公告): published cases other than articles, their content, and the follow-up procedures that they offer. */
import { Button } from 'antd'
import { useLocation } from 'wouter'
import { getProcedure } from '#contract/core/procedures'
import { getShown, getShownFile, listShown } from '#contract/core/publicCases'
import type { ReturnsOf } from '#contract/operation'
import { Attachments } from '../../../shared/core/cases/Attachments.tsx'
import { formatCaseAnswers, formOf } from '../../../shared/core/cases/caseAnswers.ts'
import { callForFile } from '../../../shared/client.ts'
import { formatDate } from '../../../shared/dates.ts'
import { placeName } from '../../../shared/directory/areas/placeName.ts'
import { useLanguage, useLocalize, useT } from '../../../shared/i18n.ts'
import { useOperation, usePagedOperation } from '../../../shared/query.ts'
import { useSession } from '../../../shared/session.tsx'
import { QueryBoundary } from '../../ui/QueryBoundary.tsx'
import { workPath } from '../../ui/urls.ts'
import { consolePath, pageTitle } from '../../ui/navigation.ts'
import { DescriptionList } from '../../ui/list/DescriptionList.tsx'
import { ListPage } from '../../ui/list/ListPage.tsx'
import type { ListColumn } from '../../ui/list/DataTable.tsx'

type Row = ReturnsOf<typeof listShown>['items'][number]

export function News() {
  const t = useT()
  const { post } = useSession()
  const request = usePagedOperation(listShown, {
    query: { limit: 50, except: 'article', ...(post === null ? {} : { county: post.county }) },
  })
  const columns = useColumns()
  return (
    <ListPage
      label={t(pageTitle('news'))}
      request={request}
      empty={t('console.cases.noNews')}
      columns={columns}
      idOf={({ id }) => id}
      panes={{ shown: (id) => ({ title: t(pageTitle('news')), body: <NewsDetail id={id} /> }) }}
    />
  )
}

function useColumns(): ListColumn<Row>[] {
  const t = useT()
  const localize = useLocalize()
  const language = useLanguage()
  return [
    { key: 'name', title: t('console.cases.about'), isBold: true, cell: ({ name }) => name },
    { key: 'what', title: t('console.cases.what'), cell: ({ words }) => localize(words) },
    { key: 'from', title: t('console.registers.whose'), cell: ({ organisationName }) => placeName(organisationName) },
    { key: 'on', title: t('console.cases.since'), cell: ({ on }) => formatDate(on, language) },
  ]
}

function NewsDetail({ id }: { id: string }) {
  const localize = useLocalize()
  const language = useLanguage()
  const t = useT()
  const [, navigate] = useLocation()
  const request = useOperation(getShown, { params: { caseId: id } })
  const { procedure: code = '', version = 1 } = request.data ?? {}
  const guide = useOperation(
    getProcedure,
    { params: { code }, query: { version } },
    { enabled: code !== '' && request.data?.text === undefined },
  ).data
  return (
    <QueryBoundary request={request}>
      {({ name, organisationName, on, until, state, forms, leads, text }) => (
        <div className="stack">
          <h3>{name}</h3>
          <p className="quiet">
            {[
              organisationName,
              formatDate(on, language),
              localize(state),
              until === null ? '' : t('console.cases.until', { day: formatDate(until, language) }),
            ]
              .filter(Boolean)
              .join(' · ')}
          </p>
          {text !== undefined && <p className="prose">{text}</p>}
          {Object.entries(forms).map(([form, answers]) => (
            <div key={form}>
              <DescriptionList facts={guide === undefined ? [] : formatCaseAnswers(formOf(guide, form), answers, localize)} />
              <Attachments answers={answers} fetch={(fileId) => callForFile(getShownFile, { params: { caseId: id, fileId } })} />
            </div>
          ))}
          <div className="buttons">
            {leads
              .filter(({ begins, own }) => begins || own)
              .map(({ procedure, words, area, href = '' }) => (
                <Button
                  key={procedure}
                  onClick={() => navigate(consolePath(href, '') ?? `${workPath(area, procedure)}&new=yes&about=${id}`)}
                >
                  {localize(words)}
                </Button>
              ))}
          </div>
        </div>
      )}
    </QueryBoundary>
  )
}
