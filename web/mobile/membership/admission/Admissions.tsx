/** Party admission pages (发展党员): the applicant list, one applicant, a new application, and the user's own progress. */
import { useState } from 'react'
import { Link, Route, Switch, useLocation, useSearch } from 'wouter'
import { getAdmission, getMyAdmission, listAdmissions } from '#contract/membership/admission'
import { Application, HandedDown, Joining } from '../../../shared/membership/admission/Beginning.tsx'
import { NextStep, Stages } from '../../../shared/membership/admission/Stages.tsx'
import { Way } from '../../../shared/membership/admission/Way.tsx'
import { daysOf, type Face, lacking, nameAmong, stepInWords } from '../../../shared/membership/admission/translations.ts'
import { useT } from '../../../shared/i18n.ts'
import { useOperation } from '../../../shared/query.ts'
import { InPostAt, useSession } from '../../../shared/session.tsx'
import { Empty } from '../../../shared/states.tsx'
import { QueryBoundary } from '../../ui/QueryBoundary.tsx'
import { Facts } from '../../ui/Facts.tsx'
import { Page } from '../../ui/Page.tsx'
import { Rows } from '../../ui/Rows.tsx'
import { ShortForm } from './ShortForm.tsx'

const face: Face = { Form: ShortForm, Link }

/** Polling interval in milliseconds. A meeting may be confirmed, or the committee may decide, while the page is open. */
const refetchInterval = 5000

export function Admissions() {
  const of = new URLSearchParams(useSearch()).get('of')
  const pages = (
    <Switch>
      <Route path="/me/admission" component={Mine} />
      <Route path="/admissions/new" component={New} />
      <Route path="/admissions/:id">{({ id }) => <One key={id} admissionId={id} />}</Route>
      <Route component={All} />
    </Switch>
  )
  return of === null ? pages : <InPostAt organisationId={of}>{pages}</InPostAt>
}

const useOrganisation = () => useSession().post?.organisationId ?? ''

function All() {
  const t = useT()
  const [, navigate] = useLocation()
  const organisationId = useOrganisation()
  const [ended, setEnded] = useState(false)
  const request = useOperation(listAdmissions, { params: { organisationId }, query: ended ? { ended: 'yes' } : {} })
  const begin = (
    <Link href="/admissions/new" className="button wide">
      {t('admission.apply')}
    </Link>
  )
  return (
    <Page title={t('admission.title')} back="/meetings" foot={request.data?.begins === true ? begin : undefined}>
      <QueryBoundary asked={request}>
        {({ items, more, toJoin, quota, books }) => (
          <div className="admission">
            <HandedDown organisationId={organisationId} face={face} quota={quota} books={books} />
            {items.length === 0 && <Empty text={t(ended ? 'admission.noneEnded' : 'admission.none')} />}
            <Rows
              rows={items.map((row) => ({
                href: `/admissions/${row.id}`,
                name: `${nameAmong(row, items)} · ${t(row.stateWords)}`,
                note: [
                  row.organisationId !== organisationId && row.organisationName,
                  row.next && stepInWords(row.next),
                  row.next && t('admission.byWhom', row.next),
                  daysOf(row),
                  row.next?.late && t('shared.turn.late'),
                  lacking(row),
                ]
                  .filter(Boolean)
                  .join(' · '),
              }))}
            />
            {more && <p className="quiet">{t('admission.more')}</p>}
            <Joining organisationId={organisationId} face={face} toJoin={toJoin} onBegun={(id) => navigate(`/admissions/${id}`)} />
            <button type="button" className="text" onClick={() => setEnded(!ended)}>
              {t(ended ? 'admission.showOpen' : 'admission.showEnded')}
            </button>
          </div>
        )}
      </QueryBoundary>
    </Page>
  )
}

function New() {
  const t = useT()
  const [, navigate] = useLocation()
  return (
    <Page title={t('admission.apply')} back="/admissions">
      <div className="admission">
        <Application organisationId={useOrganisation()} face={face} onBegun={(id) => navigate(`/admissions/${id}`, { replace: true })} />
      </div>
    </Page>
  )
}

function One({ admissionId }: { admissionId: string }) {
  const t = useT()
  const request = useOperation(getAdmission, { params: { organisationId: useOrganisation(), admissionId } }, { refetchInterval })
  return (
    <Page title={request.data?.name ?? t('admission.title')} back="/admissions">
      <QueryBoundary asked={request}>{(admission) => <Way admission={admission} face={face} />}</QueryBoundary>
    </Page>
  )
}

function Mine() {
  const t = useT()
  const isMember = useSession().me.member !== null
  const request = useOperation(getMyAdmission, {})
  return (
    <Page title={t('mobile.admission.mine')} back="/me">
      <QueryBoundary asked={request}>
        {(mine) =>
          mine === null ? (
            <Empty text={t(isMember ? 'admission.mine.before' : 'admission.mine.none')} />
          ) : (
            <div className="admission">
              <p className="quiet">
                {mine.organisationName} · {t(mine.stateWords)}
              </p>
              {mine.next !== null && (
                <section className="admission-part">
                  <NextStep next={mine.next} />
                </section>
              )}
              <section className="admission-part">
                <h2>{t('admission.mine.ask')}</h2>
                <Facts
                  rows={[...mine.ask.map(({ words, value }) => [t(words), value] as const), [t('admission.branch'), mine.organisationName]]}
                />
              </section>
              <Stages stages={mine.stages} />
            </div>
          )
        }
      </QueryBoundary>
    </Page>
  )
}
