/** Destination fields, shared by the departure form and the step forms. */
import { useT } from '../../../shared/i18n.ts'
import type { Draft } from '../../../shared/form/draft.ts'
import type { Questions } from '../../../shared/questions.ts'
import { AreaField, type Area } from './AreaField.tsx'

export interface DestinationValues {
  area: Area | null
  place: string
  unit: string
  fixed: boolean
}

export const destinationOf = ({ area, place, unit, fixed }: DestinationValues) =>
  area === null ? null : { areaCode: area.code, place, unit, fixed }

export function useDestinationFields({
  value: { area },
  change,
}: Pick<Draft<DestinationValues>, 'value' | 'change'>): Questions<DestinationValues> {
  const t = useT()
  return {
    area: {
      type: 'own',
      label: t('console.floating.whereTo'),
      hint: t('console.floating.whereHint'),
      wide: true,
      sentAs: 'destination.areaCode',
      field: <AreaField code={area?.code ?? null} name={area?.name ?? ''} onArea={(next) => change({ area: next })} />,
    },
    place: { type: 'text', label: t('console.floating.place'), longest: 120, sentAs: 'destination.place' },
    unit: { type: 'text', label: t('console.floating.unit'), longest: 80, sentAs: 'destination.unit' },
    fixed: { type: 'yes/no', label: t('console.floating.fixedQuestion') },
  }
}
