import { Button } from 'antd'
import { useT } from '../../../../shared/i18n.ts'
import { newSpeech, type RecordFormState } from '../../../../shared/party-life/meetings/record.ts'
import { NativeSelect } from '../../../ui/field/NativeSelect.tsx'
import { LongText } from '../../../ui/field/LongText.tsx'
import { useToast } from '../../../ui/toast.tsx'

/** Edits the speeches: one line each, with the speaker and a summary (`gist`). The shared CSS class `wrong` styles an error message. */
export function Speeches({ recordForm: { gathering, record, change, speeches, error: errorOf } }: { recordForm: RecordFormState }) {
  const t = useT()
  const toast = useToast()
  return (
    <section className="speeches" aria-labelledby="speeches">
      <h4 id="speeches">{t('console.speech.title')}</h4>
      {record.speeches.map((speech, index) => {
        const serverError = errorOf(`speeches.${index}`)
        const error = serverError !== undefined && speech.memberId === '' ? t('shared.record.choose') : serverError
        return (
          <div className="line" key={speech.key}>
            <NativeSelect
              aria-label={t('console.speech.who', { number: index + 1 })}
              aria-invalid={error !== undefined}
              none={t('console.speech.choose')}
              value={speech.memberId}
              options={gathering.roster.map((row) => row.memberId)}
              nameOf={(id) => gathering.roster.find((row) => row.memberId === id)?.name ?? ''}
              onChoose={(memberId = '') => speeches.set(speech, { memberId })}
            />
            <LongText
              aria-label={t('console.speech.gist', { number: index + 1 })}
              lines={1}
              value={speech.gist}
              maxLength={2000}
              onText={(gist) => speeches.set(speech, { gist })}
            />
            <Button
              onClick={() => {
                speeches.remove(speech)
                toast(t('console.speech.removed'), () => change({ speeches: record.speeches }))
              }}
            >
              {t('console.remove')}
            </Button>
            {error !== undefined && <p className="wrong">{error}</p>}
          </div>
        )
      })}
      <Button type="dashed" onClick={() => speeches.add(newSpeech(null))}>
        {t('console.speech.add')}
      </Button>
    </section>
  )
}
