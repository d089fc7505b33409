import { useRef } from 'react';
import { useLocation, useSearchParams } from 'react-router';

type Update = (now: URLSearchParams) => URLSearchParams;

/**
 * The address's parameters, and a function that changes them. The router's own starts from the last render, so the second of two
 * quick changes would undo the first. It replaces the entry in the browser's history, so that "Back" leaves the page.
 */
export function useAddress(): [URLSearchParams, (update: Update) => void] {
  const [address, setAddress] = useSearchParams();
  const { key } = useLocation();
  const pending = useRef({ key, address });
  const change = (update: Update): void => {
    const now = pending.current.key === key ? pending.current.address : address;
    pending.current = { key, address: update(new URLSearchParams(now)) };
    setAddress(pending.current.address, { replace: true });
  };
  return [address, change];
}
