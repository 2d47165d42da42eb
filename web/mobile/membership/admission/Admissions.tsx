/** Party admission pages (发展党员): the applicant list, one applicant, a new application, and the user's own progress. */
import { useState } from 'react'
import { Link, Route, Switch, useLocation, useSearch } from 'wouter'
import { getAdmission, getMyAdmission, listAdmissions } from '#contract/membership/admission'
import { AdmissionApplicationForm, QuotaAndBooks, StartFromRoster } from '../../../shared/membership/admission/StartAdmission.tsx'
import { NextStep, Stages } from '../../../shared/membership/admission/Stages.tsx'
import { AdmissionProgress } from '../../../shared/membership/admission/AdmissionProgress.tsx'
import { daysOf, type Face, lacking, nameAmong, stepInWords } from '../../../shared/membership/admission/translations.ts'
import { useT } from '../../../shared/i18n.ts'
import { useOperation } from '../../../shared/query.ts'
import { OrganisationPostScope, useSession } from '../../../shared/session.tsx'
import { Empty } from '../../../shared/states.tsx'
import { QueryBoundary } from '../../ui/QueryBoundary.tsx'
import { Facts } from '../../ui/Facts.tsx'
import { Page } from '../../ui/Page.tsx'
import { LinkList } from '../../ui/LinkList.tsx'
import { ShortForm } from '../../core/cases/ShortForm.tsx'

const mobileComponents: Face = { Form: ShortForm, Link }

/** Polling interval in milliseconds. A meeting may be confirmed, or the committee may decide, while the page is open. */
const refetchInterval = 5000

export function Admissions() {
  const of = new URLSearchParams(useSearch()).get('of')
  const pages = (
    <Switch>
      <Route path="/me/admission" component={MyAdmissionPage} />
      <Route path="/admissions/new" component={NewAdmissionPage} />
      <Route path="/admissions/:id">{({ id }) => <AdmissionDetailPage key={id} admissionId={id} />}</Route>
      <Route component={AdmissionListPage} />
    </Switch>
  )
  return of === null ? pages : <OrganisationPostScope organisationId={of}>{pages}</OrganisationPostScope>
}

const useOrganisationId = () => useSession().post?.organisationId ?? ''

function AdmissionListPage() {
  const t = useT()
  const [, navigate] = useLocation()
  const organisationId = useOrganisationId()
  const [ended, setEnded] = useState(false)
  const request = useOperation(listAdmissions, { params: { organisationId }, query: ended ? { ended: 'yes' } : {} })
  const begin = (
    <Link href="/admissions/new" className="button wide">
      {t('admission.apply')}
    </Link>
  )
  return (
    <Page title={t('admission.title')} back="/meetings" foot={request.data?.begins === true ? begin : undefined}>
      <QueryBoundary request={request}>
        {({ items, more, toJoin, ...board }) => (
          <div className="admission">
            <QuotaAndBooks organisationId={organisationId} face={mobileComponents} board={board} />
            {items.length === 0 && <Empty text={t(ended ? 'admission.noneEnded' : 'admission.none')} />}
            <LinkList
              rows={items.map((row) => ({
                href: `/admissions/${row.id}`,
                name: `${nameAmong(row, items)}（${t(row.stateWords)}）`,
                note: [
                  row.organisationId !== organisationId && row.organisationName,
                  row.next && stepInWords(row.next),
                  row.next && t('admission.byWhom', row.next),
                  daysOf(row),
                  row.next?.late && t('shared.turn.late'),
                  lacking(row),
                ]
                  .filter(Boolean)
                  .join('，'),
              }))}
            />
            {more && <p className="quiet">{t('admission.more')}</p>}
            <StartFromRoster
              organisationId={organisationId}
              face={mobileComponents}
              toJoin={toJoin}
              onBegun={(id) => navigate(`/admissions/${id}`)}
            />
            <button type="button" className="text" onClick={() => setEnded(!ended)}>
              {t(ended ? 'admission.showOpen' : 'admission.showEnded')}
            </button>
          </div>
        )}
      </QueryBoundary>
    </Page>
  )
}

function NewAdmissionPage() {
  const t = useT()
  const [, navigate] = useLocation()
  return (
    <Page title={t('admission.apply')} back="/admissions">
      <div className="admission">
        <AdmissionApplicationForm
          organisationId={useOrganisationId()}
          face={mobileComponents}
          onBegun={(id) => navigate(`/admissions/${id}`, { replace: true })}
        />
      </div>
    </Page>
  )
}

function AdmissionDetailPage({ admissionId }: { admissionId: string }) {
  const t = useT()
  const request = useOperation(getAdmission, { params: { organisationId: useOrganisationId(), admissionId } }, { refetchInterval })
  return (
    <Page title={request.data?.name ?? t('admission.title')} back="/admissions">
      <QueryBoundary request={request}>{(admission) => <AdmissionProgress admission={admission} face={mobileComponents} />}</QueryBoundary>
    </Page>
  )
}

function MyAdmissionPage() {
  const t = useT()
  const isMember = useSession().me.member !== null
  const request = useOperation(getMyAdmission, {})
  return (
    <Page title={t('mobile.admission.mine')} back="/me">
      <QueryBoundary request={request}>
        {(admission) =>
          admission === null ? (
            <Empty text={t(isMember ? 'admission.mine.before' : 'admission.mine.none')} />
          ) : (
            <div className="admission">
              <p className="quiet">
                {admission.organisationName}（{t(admission.stateWords)}）
              </p>
              {admission.next !== null && (
                <section className="admission-part">
                  <NextStep next={admission.next} />
                </section>
              )}
              <section className="admission-part">
                <h2>{t('admission.mine.ask')}</h2>
                <Facts
                  rows={[
                    ...admission.ask.map(({ words, value }) => [t(words), value] as const),
                    [t('admission.branch'), admission.organisationName],
                  ]}
                />
              </section>
              <Stages stages={admission.stages} />
            </div>
          )
        }
      </QueryBoundary>
    </Page>
  )
}
