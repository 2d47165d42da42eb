/** The office's check of the applicant's papers: it covers names and photos on each page, then releases or withholds the page. */
import { Button, Pagination, Popconfirm } from 'antd'
import { useRef, useState } from 'react'
import { flushSync } from 'react-dom'
import { checkPage, type Cover, getOriginalPage, type getJudged, pageStates } from '#contract/intranet/judging'
import type { ReturnsOf } from '#contract/operation'
import { useDraft } from '../../shared/form/draft.ts'
import { FormError } from '../../console/ui/field/FormError.tsx'
import { StatusBadge } from '../../console/ui/list/StatusBadge.tsx'
import { QueryBoundary } from '../../console/ui/QueryBoundary.tsx'
import { useT } from '../../shared/i18n.ts'
import { useAction, useOperation } from '../../shared/query.ts'
import { CoverEditor } from './CoverEditor.tsx'
import { EditConflict } from '../../shared/form/EditConflict.tsx'
import './papers.css'

type Judged = ReturnsOf<typeof getJudged>
type Page = Judged['papers'][number]['pages'][number] & { label: string }
type Params = Record<'organisationId' | 'applicationId', string>

const tones = { UNCHECKED: 'accent', RELEASED: 'ok', WITHHELD: 'calm' } as const
const newCover: Cover = { left: 35, top: 10, width: 30, height: 4 }

export function PaperCheck({ params, judged: { papers, missingPapers, isFixed, state: stage } }: { params: Params; judged: Judged }) {
  const t = useT()
  const pages = papers.flatMap((paper) =>
    paper.pages.map((page, index): Page => ({ ...page, label: t('judging.paper.pageOf', { name: paper.name, number: index + 1 }) })),
  )
  const unchecked = pages.filter(({ state }) => state === 'UNCHECKED')
  const [shownId, setShownId] = useState(unchecked[0]?.id)
  const page = pages.find(({ id }) => id === shownId) ?? pages[0]
  if (papers.length + missingPapers === 0) return null
  return (
    <section className="paper-section">
      <h3>{t('judging.paper.title')}</h3>
      {missingPapers > 0 && <p className="refusal">{t('judging.paper.missing', { number: missingPapers })}</p>}
      {papers
        .filter((paper) => paper.pageCount === 0 || paper.pages.length < paper.pageCount)
        .map(({ number, name, pageCount, pages: arrived }) => (
          <p key={number} className="refusal">
            {pageCount === 0
              ? t('judging.paper.unreadable', { name })
              : t('judging.paper.shortened', { name, all: pageCount, arrived: arrived.length })}
          </p>
        ))}
      {page && (
        <>
          <div className="paper-bar">
            <Pagination
              simple
              size="small"
              current={pages.indexOf(page) + 1}
              total={pages.length}
              pageSize={1}
              showSizeChanger={false}
              onChange={(number) => setShownId(pages[number - 1]?.id)}
            />
            <span>{page.label}</span>
            <StatusBadge tone={tones[page.state]}>{t(pageStates.words[page.state])}</StatusBadge>
            <span className="quiet" role="status">
              {unchecked.length === 0 ? t('judging.paper.allChecked') : t('judging.paper.unchecked', { number: unchecked.length })}
            </span>
          </div>
          <PageCheck
            key={page.id}
            params={{ ...params, pageId: page.id }}
            page={page}
            isFixed={isFixed}
            isUndecided={stage === 'REVIEWED' || stage === 'TO_DECIDE'}
            onDone={() => setShownId((unchecked.find(({ id }) => id !== page.id) ?? page).id)}
          />
        </>
      )}
    </section>
  )
}

interface PageCheckProps {
  params: Params & { pageId: string }
  page: Page
  isFixed: boolean
  isUndecided: boolean
  onDone: () => void
}

function PageCheck({ params, page, isFixed, isUndecided, onDone }: PageCheckProps) {
  const t = useT()
  const request = useOperation(getOriginalPage, { params })
  const checking = useAction(checkPage)
  const draft = useDraft(`covers.${page.id}`, { covers: page.covers, state: page.state, version: page.version })
  const { covers, version } = isFixed ? page : draft.value
  const editor = useRef<HTMLDivElement>(null)

  /** A released page goes back to unchecked, so that reviewers never get fewer covers than the screen shows. */
  function changeCovers(changed: Cover[]) {
    draft.change({ covers: changed })
    if (page.state === 'RELEASED' && !checking.busy)
      void checking.run({ params, body: { state: 'UNCHECKED', covers: changed, version } }).then(
        (saved) => draft.change({ state: 'UNCHECKED', version: saved.version }),
        () => {},
      )
  }

  const formatCover = ({ left, top }: Cover, index: number) =>
    `${t('judging.paper.cover', { number: index + 1 })} (${Math.round(left)}%, ${Math.round(top)}%)`

  function addCover() {
    flushSync(() => changeCovers([...covers, newCover]))
    editor.current?.querySelector<HTMLElement>('button:last-of-type')?.focus()
  }

  const save = (state: 'RELEASED' | 'WITHHELD') =>
    void checking.run({ params, body: { state, covers, version } }).then(
      () => (draft.clear(), onDone()),
      // `FormError` shows the problem.
      () => {},
    )

  return (
    <QueryBoundary request={request}>
      {({ picture }) => (
        <>
          {!isFixed && (
            <>
              <p className="quiet">{t('judging.paper.hint')}</p>
              <div className="paper-bar">
                <Button onClick={addCover}>{t('judging.paper.addCover')}</Button>
                <Button disabled={covers.length === 0} onClick={() => changeCovers(covers.slice(0, -1))}>
                  {t('judging.paper.undoCover')}
                </Button>
                <Button disabled={checking.busy} onClick={() => save('WITHHELD')}>
                  {t('judging.paper.withhold')}
                </Button>
                <Button type="primary" disabled={checking.busy} onClick={() => save('RELEASED')}>
                  {t('judging.paper.release')}
                </Button>
                {draft.changed && page.state === 'RELEASED' && <b>{t('judging.paper.unsaved')}</b>}
              </div>
            </>
          )}
          {isFixed && isUndecided && page.state === 'RELEASED' && (
            <div className="paper-bar">
              <Popconfirm title={t('judging.paper.recallSure')} onConfirm={() => save('WITHHELD')}>
                <Button disabled={checking.busy}>{t('judging.paper.recall')}</Button>
              </Popconfirm>
            </div>
          )}
          <EditConflict
            edit={draft}
            problem={checking.problem}
            labels={{
              covers: { label: t('judging.paper.covers'), format: (all) => all.map(formatCover).join('\n') },
              state: { label: t('judging.state'), format: (state) => t(pageStates.words[state]) },
            }}
          >
            <FormError problem={checking.problem} />
          </EditConflict>
          <div ref={editor}>
            <CoverEditor
              src={`data:image/webp;base64,${picture}`}
              alt={page.label}
              covers={covers}
              onChange={isFixed ? undefined : changeCovers}
            />
          </div>
        </>
      )}
    </QueryBoundary>
  )
}
