import type { ReactElement } from 'react'
import { getHall, listOpenHalls, stepKiosk } from '#contract/education/exhibition'
import { useT } from '../../../shared/i18n.ts'
import { useAction, useOperation } from '../../../shared/query.ts'
import { optionsFrom, useFormValues } from '../../../shared/questions.ts'
import { Empty } from '../../../shared/states.tsx'
import { Fields } from '../../ui/form/Fields.tsx'
import { Page } from '../../ui/Page.tsx'
import { QueryBoundary } from '../../ui/QueryBoundary.tsx'

/** A guide chooses the exhibit that a kiosk shows, and reads its text from the phone. */
export function GuidedTour(): ReactElement {
  const t = useT()
  const halls = useOperation(listOpenHalls, { query: { limit: 200 } })
  const form = useFormValues({ hallId: '', code: '', shownId: '' })
  const { hallId, code, shownId } = form.value
  const exhibits = useOperation(getHall, { params: { hallId }, query: {} }, { enabled: hallId !== '' }).data?.exhibits ?? []
  const stepping = useAction(stepKiosk)
  const show = (exhibitId: string | null) =>
    void stepping.run({ params: { hallId, code }, body: { exhibitId } }).then(
      () => form.change({ shownId: exhibitId ?? '' }),
      () => {},
    )
  return (
    <Page title={t('visits.guide.title')} back="/all">
      <QueryBoundary request={halls}>
        {({ items }) =>
          items.length === 0 ? (
            <Empty text={t('visits.guide.none')} />
          ) : (
            <div className="card stack">
              <Fields
                {...form}
                fields={{
                  hallId: {
                    type: 'one of',
                    label: t('visits.guide.hall'),
                    none: t('visits.guide.choose'),
                    ...optionsFrom(items.map(({ id, title }) => [id, title])),
                  },
                  code: { type: 'digits', label: t('visits.guide.code'), hint: t('visits.guide.codeHint'), longest: 6 },
                }}
              />
            </div>
          )
        }
      </QueryBoundary>
      {stepping.problem && (
        <p className="bad" role="alert">
          {stepping.problem.message}
        </p>
      )}
      {exhibits.map(({ id, title, text }) => (
        <div key={id} className="stack">
          <button
            type="button"
            className={id === shownId ? 'button wide' : 'button outline wide'}
            aria-pressed={id === shownId}
            disabled={code.length < 6}
            onClick={() => show(id)}
          >
            {title}
          </button>
          {id === shownId && text !== '' && <p className="card prose">{text}</p>}
        </div>
      ))}
      {shownId !== '' && (
        <button type="button" className="text" onClick={() => show(null)}>
          {t('visits.guide.end')}
        </button>
      )}
    </Page>
  )
}
