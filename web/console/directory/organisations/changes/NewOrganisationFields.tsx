import { Button, Input } from 'antd'
import { organisationKinds, sectors } from '#contract/directory/organisations'
import { particularFields, particulars } from '#contract/directory/particulars'
import { isCreditCode } from '#rules'
import { useT } from '../../../../shared/i18n.ts'
import { Fields } from '../../../ui/form/Fields.tsx'
import { AreaField } from '../../../party-life/floating/AreaField.tsx'
import '../organisation/translations.ts'
import { type KindFieldsProps, shortNameOf } from './document.ts'

/** Renders the full name and short name fields. */
export function NameFields({ typed, change, error }: KindFieldsProps) {
  const t = useT()
  return (
    <Fields
      value={typed}
      change={change}
      error={(name) => error(`change.${name}`)}
      fields={{
        name: { type: 'text', label: t('console.change.name'), hint: t('console.change.nameHint'), longest: 80, wide: true },
        shortName: { type: 'text', label: t('console.change.shortName'), longest: 40, example: shortNameOf(typed), wide: true },
      }}
    />
  )
}

/** Renders the fields of a new organisation: its kind, its contact, and the units that it covers. */
export function NewOrganisationFields({ typed, change, error }: KindFieldsProps) {
  const t = useT()
  const setUnit = (index: number, part: Partial<FormValues['units'][number]>) =>
    change({ units: typed.units.map((unit, n) => (n === index ? { ...unit, ...part } : unit)) })
  return (
    <>
      <Fields
        value={typed}
        change={change}
        error={(name) => error(`change.${name}`)}
        fields={{
          organisationKind: {
            type: 'one of',
            label: t('console.organisation.kind'),
            options: organisationKinds,
          },
          sector: {
            type: 'one of',
            label: t('console.organisation.sector'),
            options: sectors,
          },
          areaCode: typed.organisationKind !== 'GROUP' && {
            type: 'own',
            label: t('basics.areaOptional'),
            hint: t('basics.areaHint'),
            wide: true,
            field: (
              <AreaField
                onlyHere
                code={typed.areaCode ?? null}
                placeholder={t('basics.areaDefault')}
                onArea={(area) => change({ areaCode: area?.code ?? null })}
              />
            ),
          },
          existsAlready: { type: 'yes/no', label: t('basics.existing') },
          establishedOn: typed.existsAlready === true && {
            type: 'text',
            label: t('basics.founded'),
            hint: t('basics.foundedHint'),
            longest: 12,
            wide: true,
          },
          contactName: { type: 'text', label: t(particulars.words.contactName), longest: particularFields.contactName.longest },
          contactPhone: { type: 'text', label: t(particulars.words.contactPhone), longest: particularFields.contactPhone.longest },
        }}
      />
      {typed.units.map((unit, index) => (
        // Unsaved units have no id. They are only appended, or removed by index.
        // oxlint-disable-next-line react/no-array-index-key
        <div className="line" key={index} data-wide="">
          <Input
            aria-label={t('console.organisation.unitName')}
            placeholder={t('console.organisation.unitName')}
            value={unit.name}
            maxLength={80}
            onChange={(event) => setUnit(index, { name: event.target.value })}
          />
          <Input
            aria-label={t('console.organisation.creditCode')}
            placeholder={t('console.organisation.creditCode')}
            value={unit.creditCode ?? ''}
            maxLength={18}
            onChange={(event) => setUnit(index, { creditCode: event.target.value === '' ? null : event.target.value })}
          />
          <Button onClick={() => change({ units: typed.units.filter((_, n) => n !== index) })}>{t('console.remove')}</Button>
        </div>
      ))}
      {typed.units.some(({ creditCode }) => creditCode !== null && !isCreditCode(creditCode)) && (
        <p role="status" data-wide="">
          {t('console.organisation.creditCodeAmiss')}
        </p>
      )}
      <div data-wide="">
        <Button type="dashed" onClick={() => change({ units: [...typed.units, { name: '', creditCode: null }] })}>
          {t('console.change.addUnit')}
        </Button>
      </div>
    </>
  )
}

type FormValues = KindFieldsProps['typed']
