export const SmsPage = () => null
