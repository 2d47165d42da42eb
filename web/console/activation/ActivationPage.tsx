export const ActivationPage = () => null
