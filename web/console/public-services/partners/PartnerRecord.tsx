/** One partner system: its settings, its new keys (shown only once) and its deliveries. */
import { Button, Input } from 'antd'
import { useState } from 'react'
import type { ParamsOf, ReturnsOf } from '#contract/operation'
import { type listPartners, partnerKinds, putPartner, revokePartner } from '#contract/public-services/partners'
import { useT } from '../../../shared/i18n.ts'
import { useAction } from '../../../shared/query.ts'
import { ConfirmPanel } from '../../ui/field/ConfirmPanel.tsx'
import { useDraft } from '../../../shared/form/draft.ts'
import { Field } from '../../ui/field/Field.tsx'
import { FormError } from '../../ui/field/FormError.tsx'
import { Form } from '../../ui/field/Form.tsx'
import { Deliveries } from './Deliveries.tsx'

export type Partner = ReturnsOf<typeof listPartners>['items'][number]
type Props = { params: ParamsOf<typeof putPartner>; partner: Partner | undefined; onClose: () => void }

export function PartnerRecord({ params, partner, onClose }: Props) {
  const t = useT()
  const [mode, setMode] = useState<'change' | 'revoke' | null>(partner ? null : 'change')
  const [keys, setKeys] = useState<ReturnsOf<typeof putPartner>['keys']>(null)
  const { name = '', kind = 'DEPARTMENT', webhook = '', version }: Partial<Partner> = partner ?? {}
  const draft = useDraft(`partner.${params.partnerId}`, { name, kind, webhook, renew: false, version })
  const [putting, revoking] = [useAction(putPartner), useAction(revokePartner)]
  const back = () => setMode(null)
  if (keys !== null)
    return (
      <div className="stack">
        <p className="card late-edge" role="alert">
          {t('console.partners.once')}
        </p>
        {(['key', 'signingSecret'] as const).map((which) => (
          <Field key={which} label={t(`console.partners.${which}`)} wide>
            <Input readOnly value={keys[which]} onFocus={({ target }) => target.select()} />
          </Field>
        ))}
        <Button onClick={() => setKeys(null)}>{t('console.partners.copied')}</Button>
      </div>
    )
  if (partner === undefined || mode === 'change')
    return (
      <Form
        draft={draft}
        fields={{
          name: { type: 'text', longest: 40, label: t('console.partners.name') },
          kind: !partner && { type: 'one of', options: partnerKinds, label: t('console.partners.kind') },
          webhook: {
            type: 'text',
            longest: 300,
            label: t('console.partners.webhook'),
            hint: t('console.partners.webhookHint'),
            wide: true,
          },
          renew: partner !== undefined && { type: 'yes/no', label: t('console.partners.renew') },
        }}
        follows={[t(`console.partners.may.${draft.value.kind}`)]}
        action={putting}
        submitLabel={t('console.save')}
        onSend={async (body) => setKeys((await putting.run({ params, body })).keys)}
        onDone={back}
        onLeave={partner ? back : onClose}
      />
    )
  const revoke = t('console.partners.revoke')
  return (
    <div className="stack">
      <p>{t(partner.revoked ? 'console.partners.whenRevoked' : `console.partners.may.${kind}`)}</p>
      {mode === 'revoke' ? (
        <ConfirmPanel
          label={revoke}
          submitLabel={revoke}
          cancelLabel={t('console.cancel')}
          busy={revoking.busy}
          onConfirm={() => void revoking.run({ params }).then(back, back)}
          onCancel={back}
        >
          <p>{t('console.partners.whenRevoked')}</p>
        </ConfirmPanel>
      ) : (
        <div className="buttons">
          <Button onClick={() => setMode('change')}>{t('console.partners.change')}</Button>
          <Button danger disabled={partner.revoked} onClick={() => setMode('revoke')}>
            {revoke}
          </Button>
        </div>
      )}
      <FormError problem={revoking.problem} />
      <Deliveries params={params} listens={!partner.revoked && webhook !== ''} />
    </div>
  )
}
