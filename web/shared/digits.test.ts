import { expect, test } from 'vitest'
import { parsePhoneNumber } from './digits.ts'

// Regression: spaces and the country code pushed the last digits out of a pasted number.
test.each(['19900000005', '199 0000 0005', '+8619900000005', '0086 199-0000-0005', '199000000051', '１９９００００００05'])(
  'a phone number is parsed from %s',
  (text) => {
    expect(parsePhoneNumber(text)).toBe('19900000005')
  },
)
