/** 登录策略: the installation's rules for staff sign-in. */
import type { ReactElement } from 'react'
import type { ReturnsOf } from '#contract/operation'
import { getSignInPolicy, putSignInPolicy } from '#contract/portal/signInPolicy'
import { useT } from '../../../../shared/i18n.ts'
import { useAction, useOperation } from '../../../../shared/query.ts'
import { useSession } from '../../../../shared/session.tsx'
import { useDraft } from '../../../../shared/form/draft.ts'
import { Form } from '../../../ui/field/Form.tsx'
import { KeyFigures } from '../../../ui/KeyFigures.tsx'
import { QueryBoundary } from '../../../ui/QueryBoundary.tsx'
import { useToast } from '../../../ui/toast.tsx'
import './translations.ts'

const noiseChoices = ['inherit', 'on', 'off'] as const
const noiseSettings = { inherit: null, on: true, off: false }

function PolicyForm({ status: { policy, version, yourAddress } }: { status: ReturnsOf<typeof getSignInPolicy> }): ReactElement {
  const t = useT()
  const toast = useToast()
  const mayChange = useSession().post?.atTop === true
  const saving = useAction(putSignInPolicy)
  const draft = useDraft('signInPolicy', {
    ...policy,
    version,
    phoneKeys: policy.phoneKeys === true,
    passwordDays: policy.passwordDays ?? 0,
    disuseDays: policy.disuseDays ?? 0,
    allowedNetworks: policy.allowedNetworks.join('\n'),
    statisticsNoise: noiseChoices.find((choice) => noiseSettings[choice] === policy.statisticsNoise) ?? 'inherit',
  })
  return (
    <fieldset className="card" disabled={!mayChange}>
      <h2>{t('signInPolicy.settings')}</h2>
      <p className="quiet">{t('signInPolicy.enabledHint')}</p>
      {!mayChange && <p className="note">{t('signInPolicy.topOnly')}</p>}
      <Form
        draft={draft}
        fields={{
          enabled: { type: 'yes/no', label: t('signInPolicy.enabled'), wide: true },
          idleMinutes: { type: 'count', label: t('signInPolicy.idleMinutes'), hint: t('signInPolicy.range', { min: 5, max: 120 }) },
          maxSessionHours: { type: 'count', label: t('signInPolicy.maxSessionHours'), hint: t('signInPolicy.range', { min: 1, max: 168 }) },
          passwordDays: {
            type: 'count',
            label: t('signInPolicy.passwordDays'),
            hint: t('signInPolicy.optionalRange', { min: 30, max: 365 }),
          },
          disuseDays: { type: 'count', label: t('signInPolicy.disuseDays'), hint: t('signInPolicy.optionalRange', { min: 30, max: 730 }) },
          allowedNetworks: {
            type: 'text',
            label: t('signInPolicy.networks'),
            hint: t('signInPolicy.networksHint', { address: yourAddress }),
            longest: 5000,
            lines: 3,
            wide: true,
          },
          phoneKeys: { type: 'yes/no', label: t('signInPolicy.phoneKeys'), hint: t('signInPolicy.phoneKeysHint'), wide: true },
          statisticsNoise: {
            type: 'one of',
            label: t('signInPolicy.noise.label'),
            hint: t('signInPolicy.noise.hint'),
            options: noiseChoices,
            nameOf: (choice: (typeof noiseChoices)[number]) => t(`signInPolicy.noise.${choice}`),
            wide: true,
          },
        }}
        ready={mayChange}
        follows={[
          ...(draft.value.enabled && !policy.enabled ? [t('signInPolicy.turningOn'), t('signInPolicy.safeguards')] : []),
          ...(draft.value.phoneKeys === (policy.phoneKeys === true)
            ? []
            : [t(draft.value.phoneKeys ? 'signInPolicy.phoneKeysOn' : 'signInPolicy.phoneKeysOff')]),
        ]}
        action={saving}
        onSend={(values) =>
          saving.run({
            body: {
              ...values,
              passwordDays: values.passwordDays || null,
              disuseDays: values.disuseDays || null,
              allowedNetworks: values.allowedNetworks.split(/[\s,;，；、]+/).filter(Boolean),
              statisticsNoise: noiseSettings[values.statisticsNoise],
            },
          })
        }
        onDone={() => toast(t('signInPolicy.saved'))}
        submitLabel={t('signInPolicy.save')}
      />
    </fieldset>
  )
}

export function SignInPolicyPage(): ReactElement {
  const t = useT()
  const request = useOperation(getSignInPolicy, {})
  return (
    <div className="page reading">
      <QueryBoundary request={request}>
        {(status) => (
          <>
            <KeyFigures
              figures={(['total', 'enrolled', 'suspended'] as const).map((key) => ({
                title: t(`signInPolicy.staff.${key}`),
                value: status.staff[key],
              }))}
            />
            <PolicyForm status={status} />
          </>
        )}
      </QueryBoundary>
    </div>
  )
}
