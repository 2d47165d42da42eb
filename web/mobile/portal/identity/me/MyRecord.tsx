/** The user's own member record. The identity number and phone number are masked even here. */
import { getMyMember, mobilities, stages } from '#contract/directory/members'
import { formatDate, formatMonthOnly } from '../../../../shared/dates.ts'
import { useLanguage, useT } from '../../../../shared/i18n.ts'
import { useOperation } from '../../../../shared/query.ts'
import { Empty, Failed, Loading } from '../../../../shared/states.tsx'
import { Facts } from '../../../ui/Facts.tsx'
import { Page } from '../../../ui/Page.tsx'

export function MyRecord() {
  const t = useT()
  const language = useLanguage()
  const request = useOperation(getMyMember, {})
  const member = request.data
  const day = (value: string | null) => (value === null ? '' : formatDate(value, language))
  return (
    <Page title={t('mobile.mine.record')} back="/me">
      {member === undefined && (request.error ? <Failed problem={request.error} retry={() => void request.refetch()} /> : <Loading />)}
      {member === null && <Empty text={t('mobile.member.none')} />}
      {member !== null && member !== undefined && (
        <>
          <section className="card">
            <Facts
              rows={[
                [t('mobile.member.name'), member.name],
                [t('mobile.member.branch'), member.organisationName],
                [t('mobile.member.stage'), t(stages.words[member.stage])],
                [t('mobile.member.seats'), member.seats.join('、')],
                [t('mobile.member.joinedOn'), formatMonthOnly(member, 'joinedOn', language) ?? day(member.joinedOn)],
                [t('mobile.member.fullOn'), formatMonthOnly(member, 'fullMemberOn', language) ?? day(member.fullMemberOn)],
                [t('mobile.member.counts'), t(member.counts ? 'mobile.member.countsYes' : 'mobile.member.countsNo')],
                [t('mobile.member.mobility'), t(mobilities.words[member.mobility])],
                [t('mobile.member.flow'), member.flowDestination],
              ]}
            />
          </section>
          <section className="card">
            <Facts
              rows={[
                [t('mobile.member.identity'), member.identityMasked],
                [t('mobile.member.phone'), member.phoneMasked],
                [t('mobile.member.bornOn'), formatMonthOnly(member, 'bornOn', language) ?? day(member.bornOn)],
                [t('mobile.member.work'), member.work],
                [t('mobile.member.address'), member.address],
              ]}
            />
          </section>
          <p className="note">{t('mobile.member.wrong')}</p>
        </>
      )}
    </Page>
  )
}
