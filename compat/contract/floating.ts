/** `#contract/floating`, with the exports that it had in release 0.1.0. */
export * from '#contract/party-life/floating'
export { getOpening, HostPlace, HostPlaceInput, listHosts, openToGuests, putHostPlace } from '#contract/party-life/hosts'
