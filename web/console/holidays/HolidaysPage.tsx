export const HolidaysPage = () => null
