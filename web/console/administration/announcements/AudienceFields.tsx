import { Checkbox, Select } from 'antd'
import type { ReactElement } from 'react'
import { countAnnouncementAudience, type getSentAnnouncement, recipientRoles, signingRoles } from '#contract/administration/announcements'
import { organisationKinds } from '#contract/directory/organisations'
import type { ReturnsOf } from '#contract/operation'
import { roleNames } from '#contract/roles'
import { useT } from '../../../shared/i18n.ts'
import { useOperation } from '../../../shared/query.ts'
import { useSession } from '../../../shared/session.tsx'
import { CheckboxChips } from '../../ui/field/CheckboxChips.tsx'
import { Field } from '../../ui/field/Field.tsx'
import { OrganisationTreeSelect } from './OrganisationTreeSelect.tsx'

export type Sent = ReturnsOf<typeof getSentAnnouncement>
type AudienceValue = Pick<Sent, 'audience' | 'organisations'>

/** A committee usually writes to all officers below it, and a branch to its members. */
export function useDefaultAudience(): AudienceValue {
  const role = useSession().post?.role
  const isCommittee = role === 'ORG_DEPARTMENT' || role === 'COMMITTEE_ADMIN'
  return {
    organisations: [],
    audience: { organisationIds: [], includesBelow: true, kinds: [], roles: isCommittee ? [...signingRoles] : ['MEMBER', 'GUEST'] },
  }
}

/** Chooses recipients by tree, kind and post, and shows how many there are. */
export function AudienceFields({ value, onChange }: { value: AudienceValue; onChange: (value: AudienceValue) => void }): ReactElement {
  const t = useT()
  const { audience, organisations } = value
  const change = (part: Partial<Sent['audience']>, chosen = organisations): void =>
    onChange({ organisations: chosen, audience: { ...audience, ...part } })
  const { data: count, error } = useOperation(countAnnouncementAudience, { body: { audience } })
  return (
    <fieldset>
      <legend>{t('announcements.audience.title')}</legend>
      <Field
        label={t('announcements.recipient')}
        wide
        hint={
          <Checkbox checked={audience.includesBelow} onChange={({ target }) => change({ includesBelow: target.checked })}>
            {t('announcements.audience.includesBelow')}
          </Checkbox>
        }
      >
        <OrganisationTreeSelect
          value={organisations}
          placeholder={t(audience.includesBelow ? 'announcements.audience.all' : 'announcements.audience.direct')}
          onChange={(chosen) => change({ organisationIds: chosen.map(({ id }) => id) }, chosen)}
        />
      </Field>
      <Field label={t('announcements.audience.kinds')} wide>
        <Select
          mode="multiple"
          allowClear
          showSearch={{ optionFilterProp: 'label' }}
          placeholder={t('announcements.audience.allKinds')}
          value={audience.kinds}
          options={organisationKinds
            .filter((kind) => kind !== 'GROUP')
            .map((kind) => ({ value: kind, label: t(organisationKinds.words[kind]) }))}
          onChange={(kinds) => change({ kinds })}
        />
      </Field>
      <CheckboxChips
        label={t('announcements.audience.roles')}
        chosen={audience.roles}
        options={recipientRoles.map((role) => ({ value: role, name: t(roleNames.words[role]) }))}
        onChange={(roles) => change({ roles })}
      />
      <p className="note announcement-count" role="status">
        {count === undefined
          ? (error?.of('body.audience') ?? error?.message ?? t('announcements.audience.counting'))
          : t('announcements.audience.count', count)}{' '}
        {count !== undefined && count.unstaffed > 0 && t('announcements.audience.unstaffed', count)}
      </p>
    </fieldset>
  )
}
