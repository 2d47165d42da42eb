/** Destination fields: an area search inside the province, or a province list outside it. Asks for no more detail than the branch needs. */
import type { z } from 'zod'
import type { Destination as DestinationShape } from '#contract/party-life/floating'
import type { Problem } from '../../../shared/client.ts'
import { dynamicKey, useT } from '../../../shared/i18n.ts'
import { useRegion } from '../../../shared/installation.ts'
import { otherProvinces } from '../../../shared/provinces.ts'
import { Choice } from '../../ui/Choice.tsx'
import { Field } from '../../ui/Field.tsx'
import { NativeSelect } from '../../ui/NativeSelect.tsx'
import { AreaSearch } from './AreaSearch.tsx'
import { isInsideProvince, provinceOf } from './areaCodes.ts'

/** The form values of a destination. */
export interface DestinationValues {
  inside: boolean
  code: string
  name: string
  place: string
  unit: string
  fixed: boolean
}

export const emptyDestination: DestinationValues = { inside: true, code: '', name: '', place: '', unit: '', fixed: false }

/**
 * Converts form values to the API shape. The platform has no area data outside the province, so there the province name is prepended to
 * `place`.
 */
export const toDestination = ({ inside, code, name, place, unit, fixed }: DestinationValues): z.output<typeof DestinationShape> => ({
  areaCode: code,
  place: inside ? place.trim() : `${name}${place.trim()}`,
  unit: unit.trim(),
  fixed,
})

/**
 * Converts a submitted destination back to form values.
 * @param name the area name if inside the province; '' if only the code is known
 * @param nameOf returns a province's Chinese name
 */
export function toDestinationValues(
  destination: z.input<typeof DestinationShape>,
  name: string,
  nameOf: (province: string) => string,
): DestinationValues {
  const { areaCode, place = '', unit = '', fixed } = destination
  if (isInsideProvince(areaCode)) return { inside: true, code: areaCode, name, place, unit, fixed }
  const province = provinceOf(areaCode)
  return { inside: false, code: province, name: nameOf(province), place: place.replace(nameOf(province), ''), unit, fixed }
}

interface DestinationFieldsProps {
  going: DestinationValues
  problem: Problem | null
  onChange: (going: DestinationValues) => void
}

export function DestinationFields({ going, problem, onChange }: DestinationFieldsProps) {
  const t = useT()
  const provinceCode = useRegion()?.province.code
  const province = provinceCode === undefined ? '' : t(dynamicKey(`mobile.floating.place.${provinceCode}0000`))
  const change = (part: Partial<DestinationValues>) => onChange({ ...going, ...part })
  const areaError = problem?.of('body.destination.areaCode')
  return (
    <>
      <Choice
        label={t('mobile.floating.form.where')}
        value={going.inside ? 'inside' : 'outside'}
        options={[
          { value: 'inside', name: t('mobile.floating.form.inside', { province }) },
          { value: 'outside', name: t('mobile.floating.form.outside') },
        ]}
        onChange={(value) => change({ inside: value === 'inside', code: '', name: '' })}
      />
      {going.inside ? (
        <AreaSearch
          wholeProvince
          label={t('mobile.floating.form.area')}
          error={areaError}
          place={going.code === '' ? undefined : { code: going.code, name: going.name }}
          onChange={(place) => change({ code: place?.code ?? '', name: place?.name ?? '' })}
        />
      ) : (
        <Field label={t('mobile.floating.form.province')} error={areaError}>
          {(attributes) => (
            <NativeSelect
              {...attributes}
              none={t('mobile.floating.area.choose')}
              value={going.code}
              options={otherProvinces().map((code) => ({ value: code, name: t(dynamicKey(`mobile.floating.place.${code}`)) }))}
              // The name is always stored in Chinese, whatever the UI language.
              onChange={(code) => change({ code, name: code === '' ? '' : t(dynamicKey(`mobile.floating.place.${code}`), { lng: 'zh' }) })}
            />
          )}
        </Field>
      )}
      <Field
        label={t('mobile.floating.form.place')}
        hint={t('mobile.floating.form.placeHint')}
        error={problem?.of('body.destination.place')}
      >
        {(attributes) => (
          <input {...attributes} maxLength={100} value={going.place} onChange={(event) => change({ place: event.target.value })} />
        )}
      </Field>
      <Field label={t('mobile.floating.form.unit')} hint={t('mobile.floating.form.unitHint')} error={problem?.of('body.destination.unit')}>
        {(attributes) => (
          <input {...attributes} maxLength={80} value={going.unit} onChange={(event) => change({ unit: event.target.value })} />
        )}
      </Field>
      <Choice
        label={t('mobile.floating.form.fixed')}
        value={going.fixed ? 'yes' : 'no'}
        options={[
          { value: 'yes', name: t('mobile.floating.form.fixedYes') },
          { value: 'no', name: t('mobile.floating.form.fixedNo') },
        ]}
        onChange={(value) => change({ fixed: value === 'yes' })}
      />
    </>
  )
}
