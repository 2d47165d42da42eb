import { Button } from 'antd'
import { useState } from 'react'
import { segmentKinds } from '#contract/party-life/meetings'
import { confirmGathering } from '#contract/party-life/record'
import { useConfirmers } from '../../../../shared/party-life/meetings/confirmers.ts'
import { useT } from '../../../../shared/i18n.ts'
import { FormError } from '../../../ui/field/Field.tsx'
import { useUndo } from '../../../ui/undo.tsx'
import { Advice } from './Advice.tsx'
import { Calling } from './Calling.tsx'
import { type Gathering, useStep } from '../../../../shared/party-life/meetings/gathering.ts'

interface ConfirmingProps {
  gathering: Gathering
  /** Switches to edit mode. Undefined if the record is already in edit mode or cannot be edited. */
  onEdit: (() => void) | undefined
}

/** Confirms (确认) a record. Only a user who has not edited it can confirm. Warns that later changes need an amendment. */
export function Confirming({ gathering, onEdit }: ConfirmingProps) {
  const t = useT()
  const toast = useUndo()
  const confirmers = useConfirmers()
  const confirming = useStep(gathering)
  const [wrong, setWrong] = useState(false)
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
          <Advice gathering={gathering} />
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
          {wrong ? (
            <Calling what="giveBack" gathering={gathering} onDone={() => setWrong(false)} />
          ) : (
            <p className="quiet">
              <button type="button" className="link" onClick={() => setWrong(true)}>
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
