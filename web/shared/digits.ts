/** Formats six digits for reading aloud: `123 456`. */
export const formatSixDigits = (digits: string): string => `${digits.slice(0, 3)} ${digits.slice(3)}`

/** Extracts the 11-digit phone number from input such as `+86 199 0000 0005`. */
export const parsePhoneNumber = (text: string): string =>
  text
    .normalize('NFKC')
    .replaceAll(/\D/g, '')
    .replace(/^(?:00)?86(?=\d{10})/, '')
    .slice(0, 11)
