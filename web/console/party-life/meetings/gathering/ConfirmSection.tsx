import { Button } from 'antd'
import { useState } from 'react'
import { segmentKinds } from '#contract/party-life/meetings'
import { confirmGathering } from '#contract/party-life/record'
import { useConfirmers } from '../../../../shared/party-life/meetings/confirmers.ts'
import { useT } from '../../../../shared/i18n.ts'
import { FormError } from '../../../ui/field/FormError.tsx'
import { useToast } from '../../../ui/toast.tsx'
import { RecordCheckAdvice } from './RecordCheckAdvice.tsx'
import { StepReasonForm } from './StepReasonForm.tsx'
import { type Gathering, useGatheringMutation } from '../../../../shared/party-life/meetings/gathering.ts'
import '../../../../shared/party-life/meetings/sharedTranslations.ts'

interface ConfirmSectionProps {
  gathering: Gathering
  /** Switches to edit mode. Undefined if the record is already in edit mode or cannot be edited. */
  onEdit: (() => void) | undefined
}

/** Confirms (确认) a record. Only a user who has not edited it can confirm. Warns that later changes need an amendment. */
export function ConfirmSection({ gathering, onEdit }: ConfirmSectionProps) {
  const t = useT()
  const toast = useToast()
  const confirmers = useConfirmers()
  const confirming = useGatheringMutation(gathering)
  const [isReturning, setReturning] = useState(false)
  const notValid = gathering.verdicts.filter((verdict) => !verdict.valid)
  return (
    <section className="confirming" aria-labelledby="confirming">
      <h3 id="confirming">{t('console.confirm.title')}</h3>
      {gathering.may.includes('confirm') ? (
        <>
          <p>{t('console.confirm.consequence', { name: gathering.recorderName })}</p>
          {notValid.length > 0 && (
            <p className="note">
              {t('console.confirm.notValid', { kinds: notValid.map(({ kind }) => t(segmentKinds.words[kind])).join('、') })}
            </p>
          )}
          <RecordCheckAdvice gathering={gathering} />
          <FormError problem={confirming.problem} />
          <Button
            type="primary"
            loading={confirming.busy}
            onClick={() =>
              void confirming
                .run(confirmGathering, { body: { version: gathering.version } })
                .then(() => toast(t('console.confirm.done')))
                .catch(() => {})
            }
          >
            {t('console.confirm.do')}
          </Button>
          {isReturning ? (
            <StepReasonForm what="giveBack" gathering={gathering} onDone={() => setReturning(false)} />
          ) : (
            <p className="quiet">
              <button type="button" className="link" onClick={() => setReturning(true)}>
                {t('shared.calling.giveBack.title', { recorder: gathering.recorderName })}
              </button>
            </p>
          )}
          {onEdit && (
            <p className="quiet">
              {t('shared.confirmers.ifChanged')}{' '}
              <button type="button" className="link" onClick={onEdit}>
                {t('console.confirm.edit')}
              </button>
            </p>
          )}
        </>
      ) : (
        <p>{confirmers(gathering)}</p>
      )}
    </section>
  )
}
