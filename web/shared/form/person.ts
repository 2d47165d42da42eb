import type { ChangeEventHandler } from 'react'
import type { Person } from '#procedures'
import { parsePhoneNumber } from '../digits.ts'

export const emptyPerson: Person = { name: '', identityNumber: '', phone: '' }

interface InputProps {
  value: string
  maxLength: number
  onChange: ChangeEventHandler<HTMLInputElement>
}

/** Props for the three inputs of a `person` field. Both numbers are normalised while the user types. */
export function bindPerson(person: Person, onChange: (person: Person) => void): Record<keyof Person, InputProps> {
  const bind = (key: keyof Person, maxLength: number, normalise: (text: string) => string): InputProps => ({
    value: person[key],
    maxLength,
    onChange: ({ target }) => onChange({ ...person, [key]: normalise(target.value) }),
  })
  return {
    name: bind('name', 60, (text) => text),
    identityNumber: bind('identityNumber', 30, (text) => text.toUpperCase().replaceAll(/\s/g, '')),
    phone: bind('phone', 30, parsePhoneNumber),
  }
}
