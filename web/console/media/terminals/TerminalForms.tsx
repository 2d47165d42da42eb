/** Pairing, repair, renaming and unpairing of a terminal. */
import { Button } from 'antd'
import { type ReactElement, useState } from 'react'
import { pairTerminal, recordRepair, renameTerminal, unpairTerminal } from '#contract/media/terminals'
import type { ReturnsOf } from '#contract/operation'
import { call, type Input } from '../../../shared/client.ts'
import { useT } from '../../../shared/i18n.ts'
import { platformOrigin } from '../../../shared/origin.ts'
import { useAction, useAsyncAction } from '../../../shared/query.ts'
import { ConfirmPanel } from '../../ui/field/ConfirmPanel.tsx'
import { useDraft } from '../../../shared/form/draft.ts'
import { FormError } from '../../ui/field/FormError.tsx'
import { Form } from '../../ui/field/Form.tsx'
import { OrganisationField } from '../../ui/field/OrganisationField.tsx'
import { useToast } from '../../ui/toast.tsx'

export type Terminal = ReturnsOf<typeof pairTerminal>

/** A repeated pairing returns the terminal with its first name, which the user may have edited after a lost response. */
async function pairAndName(input: Input<typeof pairTerminal>): Promise<Terminal> {
  const terminal = await call(pairTerminal, input)
  const name = input.body.name.trim()
  if (terminal.name === name) return terminal
  return call(renameTerminal, { params: { ...input.params, terminalId: terminal.id }, body: { name, version: terminal.nameVersion } })
}

export function PairForm({ organisation, onDone }: { organisation: { id: string; shortName: string }; onDone: () => void }): ReactElement {
  const t = useT()
  const toast = useToast()
  const action = useAsyncAction(pairAndName)
  const initial = { code: '', name: t('terminals.pair.defaultName'), organisationId: null as string | null }
  const draft = useDraft(`terminal.${organisation.id}`, initial, ['code', 'organisationId'])
  return (
    <Form
      draft={draft}
      action={action}
      fields={{
        // The television shows the code with a space, which a user may type.
        code: {
          type: 'text',
          longest: 12,
          label: t('terminals.pair.code'),
          hint: t('terminals.pair.codeHint', { address: `${platformOrigin()}/tv` }),
        },
        name: { type: 'text', longest: 40, label: t('terminals.name') },
        organisationId: {
          type: 'own',
          label: t('terminals.organisation'),
          hint: t('terminals.pair.organisationHint', { name: organisation.shortName }),
          field: (
            <OrganisationField value={draft.value.organisationId} onOrganisation={(organisationId) => draft.change({ organisationId })} />
          ),
        },
      }}
      submitLabel={t('terminals.pair.submit')}
      onSend={({ code, name, organisationId }) =>
        action.run({
          params: { organisationId: organisationId ?? organisation.id },
          body: { code: code.normalize('NFKC').replaceAll(/\s/g, ''), name },
        })
      }
      onDone={() => {
        toast(t('terminals.pair.done'))
        onDone()
      }}
      onLeave={onDone}
    />
  )
}

export function TerminalActions({ terminal }: { terminal: Terminal }): ReactElement {
  const t = useT()
  const toast = useToast()
  const [step, setStep] = useState<'rename' | 'unpair'>()
  const params = { organisationId: terminal.organisationId, terminalId: terminal.id }
  const [repair, rename, unpair] = [useAction(recordRepair), useAction(renameTerminal), useAction(unpairTerminal)]
  const repairDraft = useDraft(`terminal.repair.${terminal.id}`, { note: '' })
  const nameDraft = useDraft(`terminal.name.${terminal.id}`, { name: terminal.name, version: terminal.nameVersion })
  const back = () => setStep(undefined)
  if (step === 'rename')
    return (
      <Form
        key="rename"
        draft={nameDraft}
        action={rename}
        fields={{ name: { type: 'text', longest: 40, label: t('terminals.name') } }}
        submitLabel={t('terminals.save')}
        onSend={(body) => rename.run({ params, body })}
        onDone={back}
        onLeave={back}
      />
    )
  if (step === 'unpair')
    return (
      <ConfirmPanel
        label={t('terminals.unpair')}
        submitLabel={t('terminals.unpair')}
        cancelLabel={t('console.cancel')}
        busy={unpair.busy}
        onConfirm={() => void unpair.run({ params }).catch(() => {})}
        onCancel={back}
      >
        <p>{t('terminals.unpairEffect')}</p>
        <FormError problem={unpair.problem} />
      </ConfirmPanel>
    )
  return (
    <>
      {terminal.fault !== null && (
        <Form
          draft={repairDraft}
          action={repair}
          fields={{ note: { type: 'text', longest: 200, lines: 2, wide: true, label: t('terminals.repairNote') } }}
          submitLabel={t('terminals.repair')}
          onSend={(body) => repair.run({ params, body })}
          onDone={() => toast(t('terminals.repaired'))}
        />
      )}
      <div className="buttons">
        <Button onClick={() => setStep('rename')}>{t('terminals.rename')}</Button>
        <Button onClick={() => setStep('unpair')}>{t('terminals.unpair')}</Button>
      </div>
    </>
  )
}
