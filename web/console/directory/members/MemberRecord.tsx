import { getOrganisation } from '#contract/directory/organisations'
import { Alert } from 'antd'
import { genders, type MemberDate, signIns } from '#contract/directory/members'
import { formatMonthOnly } from '../../../shared/dates.ts'
import { useLanguage, useT } from '../../../shared/i18n.ts'
import { useOperation } from '../../../shared/query.ts'
import { useSession } from '../../../shared/session.tsx'
import { dateText } from '../../ui/dates.ts'
import { usePermission } from '../../ui/permissions.ts'
import { DescriptionList } from '../../ui/list/DescriptionList.tsx'
import { StatusBadge } from '../../ui/list/StatusBadge.tsx'
import { stageTones } from './columns.tsx'
import { MemberHistory } from './MemberHistory.tsx'
import { MemberMerges } from './MemberMerges.tsx'
import type { RevealedNumbers } from './input.ts'
import type { Member } from './member.ts'
import { RevealIdentity } from './RevealIdentity.tsx'
import { TransferMemberForm } from './TransferMemberForm.tsx'
import { useCodeWords } from './translations.ts'

/** Shows a member's full record. Identity and phone numbers stay masked until the user states a purpose. */
export function MemberRecord({ member, onEdit }: { member: Member; onEdit: (numbers: RevealedNumbers) => void }) {
  const t = useT()
  const may = usePermission()
  const { me, post } = useSession()
  // Contact details are not copied to the intranet.
  const hasContactDetails = me.zone !== 'intranet'
  const labels = useCodeWords()
  // A former member's record can leave a dissolved branch, so that a wrong end of their membership can be voided.
  const branch = useOperation(
    getOrganisation,
    { params: { organisationId: member.organisationId } },
    { enabled: member.branchSince === null },
  )
  const isBranchDissolved = Boolean(branch.data?.dissolvedOn)
  const language = useLanguage()
  const date = (field: MemberDate) => formatMonthOnly(member, field, language) ?? dateText(member[field])
  return (
    <div className="stack">
      <p className="member-name">
        <b>{member.name}</b>
        {member.seats.map((seat) => (
          <span className="tag" key={seat}>
            {seat}
          </span>
        ))}
      </p>
      <p className="quiet">{member.organisationName}</p>
      {member.warnings?.map((warning) => (
        <Alert key={warning.zh} showIcon type="warning" title={t(warning)} />
      ))}
      <section className="inset" aria-label={t('console.member.axes')}>
        <StatusBadge tone={stageTones[member.stage]}>{t(`console.stageSentence.${member.stage}`)}</StatusBadge>
        <StatusBadge tone={member.membership === 'NORMAL' ? 'ok' : 'wait'}>
          {t(`console.membershipSentence.${member.membership}`)}
        </StatusBadge>
        {member.stage !== 'FORMER' && (
          <>
            <StatusBadge tone={member.contact === 'IN_CONTACT' ? 'ok' : 'late'}>
              {t(`console.contactSentence.${member.contact}`, { since: date('lostContactSince') })}
            </StatusBadge>
            <StatusBadge tone={member.mobility === 'RESIDENT' ? 'ok' : 'accent'}>
              {t(`console.mobilitySentence.${member.mobility}`, { destination: member.flowDestination || '—' })}
            </StatusBadge>
          </>
        )}
        <p>{t(member.counts ? 'console.member.countsSentence' : 'console.member.countsNotSentence')}</p>
      </section>
      <MemberHistory key={member.id} member={member} />
      <DescriptionList
        facts={[
          [t('console.member.gender'), t(genders.words[member.gender])],
          [t('console.member.ethnicity'), labels.ethnicity(member.ethnicity)],
          [t('console.member.bornOn'), date('bornOn')],
          [t('console.member.education'), labels.education(member.education)],
          [t('console.member.joinedOn'), date('joinedOn')],
          [t('console.member.fullMemberOn'), date('fullMemberOn')],
          [t('console.member.branchSince'), member.isBranchSinceAssumed ? t('memberChanges.unknownDay') : date('branchSince')],
          hasContactDetails && [t('console.member.work'), member.work],
          [t('console.member.identity'), member.identityMasked],
          hasContactDetails && [t('console.member.phone'), member.phoneMasked],
          hasContactDetails && member.signIn !== null && [t('console.member.signIn'), t(signIns.words[member.signIn])],
          hasContactDetails && [t('console.member.landline'), member.landline],
          hasContactDetails && [t('console.member.address'), member.address],
          member.rightsSuspendedUntil !== null && [t('console.member.rightsSuspendedUntil'), dateText(member.rightsSuspendedUntil)],
        ]}
      />
      {may('change:organisation') && (member.branchSince !== null || isBranchDissolved) && <TransferMemberForm member={member} />}
      {may('correct:member') && me.zone !== 'intranet' && post && (
        <MemberMerges key={`merges ${member.id}`} organisationId={post.organisationId} member={member} />
      )}
      {may('reveal:member') && <RevealIdentity member={member} onEdit={may('write:member') ? onEdit : undefined} />}
    </div>
  )
}
